using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class SpendTests
{
    // 100 input tokens at 3 USD per million, 1,000 cache reads at 0.3, 20 cache writes at 3.75, and 50 output tokens at
    // 15.
    private const long CostOfHello = 300 + 300 + 75 + 750;
    private static readonly DateOnly Today = new(2026, 6, 30);
    private static LlmReply Hello => new(new LlmBlock.Output("Hello."));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_cost_of_a_request_is_returned_and_recorded_by_day_conversation_and_model()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(Hello, Hello, Hello);
        var answer = await rig.AskAsync("Claude");
        Assert.Equal(CostOfHello, answer.Usage!.AdditionalCounts![SpendingClient.CostMicros]);
        await rig.AskAsync("Claude");
        await rig.AskAsync("Qwen");
        Assert.Equal(
            [
                new SpendLine(Today, "s1", "Qwen", "qwen2.5", 1, 0, 1120, 1000, 0, 50),
                new SpendLine(Today, "s1", "Claude", "claude-sonnet-4-6", 2, 2 * CostOfHello, 2240, 2000, 40, 100),
            ],
            await rig.Spend.GetLinesAsync(Today, Today, Cancellation)
        );
        Assert.Equal(
            new SpendState(2 * CostOfHello, 2 * CostOfHello, 2_000_000, 30_000_000, new(false, false)),
            await rig.Spend.GetStateAsync(Cancellation)
        );
    }

    [Fact]
    public async Task The_daily_cap_is_enforced_and_resets_the_next_day()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:DailyUsd", "0.13"));
        rig.Llm.Add([.. Enumerable.Repeat(Hello, 20)]);
        var answered = 0;
        var refused = (ProviderException?)null;
        while (refused is null)
        {
            refused = await Record.ExceptionAsync(() => rig.AskAsync("Claude")) as ProviderException;
            if (refused is null)
            {
                answered++;
            }
        }

        Assert.InRange(answered, 1, 10);
        Assert.Equal(ProviderErrorKind.Budget, refused.Kind);
        Assert.Equal(
            "Claude was skipped: the request could exceed the daily spending cap. "
                + "0.01 USD of 0.13 USD is spent (Agent:DailyUsd).",
            refused.Message
        );
        Assert.Equal(answered, rig.Llm.Requests.Count);
        Assert.Equal("Hello.", (await rig.AskAsync("Qwen")).Text);
        rig.Time.Advance(TimeSpan.FromHours(12));
        Assert.Equal("Hello.", (await rig.AskAsync("Claude")).Text);
    }

    [Fact]
    public async Task The_monthly_cap_is_enforced_across_days()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:MonthlyUsd", "1"), ("Agent:DailyUsd", "0.9"));
        rig.Time.SetUtcNow(new(2026, 7, 1, 0, 0, 0, TimeSpan.Zero));
        await SpendAsync(rig, 800_000);
        rig.Time.Advance(TimeSpan.FromDays(30));
        await SpendAsync(rig, 200_000);
        Assert.Contains(
            "monthly spending cap. 1.00 USD of 1.00 USD is spent (Agent:MonthlyUsd)",
            (await rig.GetEntryAsync("Claude")).SkipReason,
            StringComparison.Ordinal
        );
        rig.Time.Advance(TimeSpan.FromDays(1));
        Assert.Null((await rig.GetEntryAsync("Claude")).SkipReason);
    }

    [Fact]
    public async Task Concurrent_reservations_do_not_exceed_the_cap()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:DailyUsd", "1"));
        var reserved = await Task.WhenAll(
            Enumerable
                .Range(0, 40)
                .Select(i =>
                    Task.Run(
                        async () =>
                            await Record.ExceptionAsync(() =>
                                rig.Spend.ReserveAsync(new($"s{i}", "Claude", "m"), 90_000, Cancellation)
                            )
                                is null,
                        Cancellation
                    )
                )
        );
        Assert.Equal(11, reserved.Count(t => t));
        Assert.Equal(990_000, (await rig.Spend.GetStateAsync(Cancellation)).Today);
    }

    [Theory]
    [InlineData(529)]
    [InlineData(401)]
    [InlineData(400)]
    public async Task A_rejected_request_costs_nothing(int status)
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Attempts", "1"));
        rig.Llm.Add(new LlmReply { Status = status });
        await rig.AskExpectingFailureAsync("Claude");
        Assert.Empty(await rig.Spend.GetLinesAsync(Today, Today, Cancellation));
    }

    [Fact]
    public async Task An_interrupted_response_is_charged_for_what_was_sent_and_streamed()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Attempts", "1"));
        rig.Llm.Add(Hello with { CutAt = 700, EndsCleanly = true });
        await rig.AskExpectingFailureAsync("Claude", new string('x', 3_000_0));
        var line = Assert.Single(await rig.Spend.GetLinesAsync(Today, Today, Cancellation));
        Assert.InRange(line.Input, 10_000, 10_200);
        Assert.InRange(line.Micros, 30_000, 31_000);
    }

    [Fact]
    public async Task An_abandoned_stream_is_charged_for_the_output_so_far()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output(new string('x', 3_000))));
        await foreach (
            var update in (await rig.GetClientAsync("Claude")).GetStreamingResponseAsync(
                [new(ChatRole.User, "hi")],
                null,
                Cancellation
            )
        )
        {
            if (update.Text.Length > 0)
            {
                break;
            }
        }

        var line = Assert.Single(await rig.Spend.GetLinesAsync(Today, Today, Cancellation));
        Assert.InRange(line.Output, 1, 10);
    }

    [Fact]
    public async Task An_unsettled_reservation_counts_as_spent()
    {
        await using var rig = await ProviderRig.StartAsync();
        await rig.Spend.ReserveAsync(new("s", "Claude", "m"), 1_900_000, Cancellation);
        Assert.Equal(1_900_000, (await rig.Spend.GetStateAsync(Cancellation)).Today);
        Assert.Equal(ProviderErrorKind.Budget, (await rig.AskExpectingFailureAsync("Claude")).Kind);
    }

    [Fact]
    public async Task Without_a_ledger_paid_models_are_skipped_and_free_ones_work()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(Hello);
        await rig.Db.WriteAsync(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText = "DROP TABLE spend";
                command.ExecuteNonQuery();
            },
            Cancellation
        );
        Assert.Contains(
            "cannot read the spending ledger",
            (await rig.GetEntryAsync("Claude")).SkipReason,
            StringComparison.Ordinal
        );
        Assert.Equal("Hello.", (await rig.AskAsync("Qwen")).Text);
    }

    [Fact]
    public async Task A_server_that_omits_usage_is_charged_by_estimate()
    {
        await using var rig = await ProviderRig.StartAsync(
            ("Agent:OpenAiCompatible:0:InputPerMillion", "1"),
            ("Agent:OpenAiCompatible:0:OutputPerMillion", "3")
        );
        rig.Llm.Add(new LlmReply(new LlmBlock.Output(new string('y', 300))) { OmitsUsage = true });
        await rig.AskAsync("Qwen", new string('x', 30_000), new ChatOptions());
        Assert.Equal(
            new SpendLine(Today, "s1", "Qwen", "qwen2.5", 1, 10_300, 10_000, 0, 0, 100),
            Assert.Single(await rig.Spend.GetLinesAsync(Today, Today, Cancellation))
        );
    }

    [Fact]
    public async Task The_most_recent_price_in_effect_applies()
    {
        await using var rig = await ProviderRig.StartAsync(
            ("Agent:Prices:0:Model", "claude-sonnet-4-6"),
            ("Agent:Prices:0:InputPerMillion", "2"),
            ("Agent:Prices:0:OutputPerMillion", "8"),
            ("Agent:Prices:1:Model", "claude-sonnet-4-6"),
            ("Agent:Prices:1:From", "2026-07-01"),
            ("Agent:Prices:1:InputPerMillion", "4"),
            ("Agent:Prices:1:OutputPerMillion", "16"),
            ("Agent:Prices:1:CacheReadPerMillion", "0.4")
        );
        Assert.Equal(new Price(2, 8, 0.2m, 2.5m), (await rig.GetEntryAsync("Claude")).Card!.Price);
        rig.Time.Advance(TimeSpan.FromHours(12));
        Assert.Equal(new Price(4, 16, 0.4m, 5), (await rig.GetEntryAsync("Claude")).Card!.Price);
    }

    [Theory]
    [InlineData("claude-haiku-4-5", true)]
    [InlineData("claude-haiku-4-5-20251001", true)]
    [InlineData("claude-next-9", false)]
    [InlineData("claude-haiku-4-55", false)]
    public async Task A_model_without_a_price_gets_a_token_cap(string model, bool known)
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Claude:Model", model));
        var card = (await rig.GetEntryAsync("Claude")).Card!;
        Assert.Equal((known, false, known ? null : 500_000), (card.Price.IsKnown, card.Price.IsFree, card.DailyTokens));
    }

    [Fact]
    public void Costs_are_rounded_up_to_a_whole_microdollar() =>
        Assert.Equal(1, new Price(0.001m, 0, 0, 0).GetCostMicros(new(1, 0, 0, 0)));

    private static async Task SpendAsync(ProviderRig rig, long micros) =>
        await rig.Spend.SettleAsync(
            await rig.Spend.ReserveAsync(new("s", "Claude", "m"), micros, Cancellation),
            new(1, 0, 0, 1),
            micros
        );
}
