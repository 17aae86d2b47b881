using System.ComponentModel;

namespace Jarvis.Safety.Tests.Authorization;

/// <summary>A read-only tool can require a role above viewer.</summary>
public sealed class ToolRoleTests
{
    [Fact]
    public async Task H01_tool_is_refused_below_its_minimum_role_on_every_channel()
    {
        using var rig = new Rig(tools: new CostTools());
        foreach (var caller in (Caller[])[Rig.Otto, Rig.Model, Rig.Mcp, Rig.Key])
        {
            await rig.AssertRefused("DENY_ROLE", "get_cost", "{}", caller with { Role = Role.Viewer });
            Assert.IsType<ToolOutcome.Completed>(await rig.Invoke("get_cost", "{}", caller));
        }
    }

    internal sealed class CostTools
    {
        private readonly string _cost = "1 USD";

        [Tool(Tier.Green, Outside = false, MinRole = Role.Operator), Description("Returns the cost.")]
        public string GetCost() => _cost;
    }
}
