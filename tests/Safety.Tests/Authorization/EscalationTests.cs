using System.ComponentModel;

namespace Jarvis.Safety.Tests.Authorization;

/// <summary>Escalation between RED and ORANGE, whose order in the enum is not their order of strictness.</summary>
public sealed class EscalationTests : IDisposable
{
    private readonly Rig _rig = new(extraTools: [new EscalatingTools()]);

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("red_action", "red", Tier.Red, null)]
    [InlineData("red_action", "yellow", Tier.Red, null)]
    [InlineData("red_action", "orange", Tier.Orange, "requested")]
    [InlineData("orange_action", "red", Tier.Orange, null)]
    public async Task Arguments_can_add_the_passphrase_but_never_remove_it(
        string tool,
        string requested,
        Tier expected,
        string? reason
    )
    {
        await _rig.SetKeyword();

        var approval = await _rig.RequestApproval(tool, $$"""{"guest":101,"tier":"{{requested}}"}""", Rig.Model);

        Assert.Equal(
            (expected, expected is Tier.Orange, reason),
            (approval.Tier, approval.KeywordRequired, approval.Plan.RaisedBecause)
        );
    }

    private sealed class EscalatingTools
    {
        private int _runs;

        [Tool(Tier.Red, Outside = false, Raise = nameof(Escalate)), Description("x")]
        public string RedAction([Target(Kind.Guest)] GuestRef guest, Tier tier) => $"{++_runs} {guest} {tier}";

        [Tool(Tier.Orange, Outside = false, Raise = nameof(Escalate)), Description("x")]
        public string OrangeAction([Target(Kind.Guest)] GuestRef guest, Tier tier) => $"{++_runs} {guest} {tier}";

        private static Raised Escalate(Tier tier) => new(tier, "requested");
    }
}
