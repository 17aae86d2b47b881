using Jarvis.Server.Agent;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Tools;

public sealed class SpendToolsTests
{
    [Fact]
    [Drives("get_spend")]
    public async Task What_models_cost_is_told_in_dollars_and_answered_without_one()
    {
        await using var rig = await ToolRig.StartAsync();
        var spend = rig.Cluster.Server.Services.GetRequiredService<Spend>();
        await spend.SettleAsync(
            await spend.ReserveAsync(new("s1", "Claude", "sonnet"), 900_000, ToolRig.Stop),
            new(10, 0, 0, 5),
            250_000
        );
        await spend.SettleAsync(
            await spend.ReserveAsync(new("s2", "Claude", "sonnet"), 900_000, ToolRig.Stop),
            new(30, 0, 0, 7),
            1_000_000
        );

        var told = await rig.ReadAsync("get_spend");
        Assert.Equal(
            (1.25m, 2m, 0.75m),
            (
                told.GetProperty("todayUsd").GetDecimal(),
                told.GetProperty("dailyCapUsd").GetDecimal(),
                told.GetProperty("leftUsd").GetDecimal()
            )
        );
        var model = Assert.Single(told.GetProperty("models").EnumerateArray());
        Assert.Equal(
            ("sonnet", 2, 1.25m, 40, 12),
            (
                model.GetProperty("model").GetString(),
                model.GetProperty("calls").GetInt32(),
                model.GetProperty("usd").GetDecimal(),
                model.GetProperty("inputTokens").GetInt32(),
                model.GetProperty("outputTokens").GetInt32()
            )
        );

        var (_, answer) = await rig.SendAsync("""{"message":"how much have you spent today?"}""", path: "/api/chat");
        Assert.Equal(
            "Models have cost 1.25 USD today, of 2.00 USD that may be spent in a day; this month 1.25 USD of 30.00 USD.",
            answer.GetProperty("text").GetString()
        );
    }
}
