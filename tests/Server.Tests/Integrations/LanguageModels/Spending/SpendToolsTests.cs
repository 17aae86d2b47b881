using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class SpendToolsTests
{
    [Fact]
    [CoversTools("get_spend")]
    public async Task Model_costs_are_reported_in_dollars_and_answered_without_a_model()
    {
        await using var rig = await ToolRig.StartAsync();
        var spendLedger = rig.Cluster.Server.Services.GetRequiredService<SpendLedger>();
        await spendLedger.SettleAsync(
            await spendLedger.ReserveAsync(new("s1", "Claude", "sonnet"), 900_000, ToolRig.Cancellation),
            new(10, 0, 0, 5),
            250_000
        );
        await spendLedger.SettleAsync(
            await spendLedger.ReserveAsync(new("s2", "Claude", "sonnet"), 900_000, ToolRig.Cancellation),
            new(30, 0, 0, 7),
            1_000_000
        );

        var report = await rig.ReadAsync("get_spend");
        Assert.Equal(
            (1.25m, 2m, 0.75m),
            (
                report.GetProperty("todayUsd").GetDecimal(),
                report.GetProperty("dailyCapUsd").GetDecimal(),
                report.GetProperty("leftUsd").GetDecimal()
            )
        );
        var model = Assert.Single(report.GetProperty("models").EnumerateArray());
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
        Assert.StartsWith(
            "Models have cost 1.25 USD today, and 1.25 USD this month.\n\n"
                + "- Daily limit: 2.00 USD\n- Monthly limit: 30.00 USD",
            answer.GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }
}
