using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>Model lists, retired models, prices and token caps.</summary>
public sealed class ModelListTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void The_default_model_is_offered_first_and_is_known_to_the_SDK()
    {
        var sdkModels = Enum.GetValues<Anthropic.Models.Messages.Model>()
            .Select(model => JsonSerializer.SerializeToElement(model).GetString());

        Assert.Equal(new ClaudeOptions().Model, ProviderPreset.Anthropic.CurrentModels.First().Id);
        Assert.Contains(new ClaudeOptions().Model, sdkModels);
    }

    [Theory]
    [InlineData("claude-sonnet-5-5", 10_000, 10_000, 1_000)]
    [InlineData("claude-opus-5-5", 10_000, 10_000, 2_000)]
    [InlineData("claude-haiku-5-5", 100_000, 0, 10_000)]
    [InlineData("claude-haiku-5-5", 200_000, 0, 100_000)]
    public void Cache_reads_and_long_prompts_have_their_published_prices(
        string model,
        int input,
        int cached,
        long micros
    ) => Assert.Equal(micros, ProviderPreset.Anthropic.FindModel(model)!.Price.GetCostMicros(new(input, cached, 0, 0)));

    [Fact]
    public async Task Context_sizes_and_prices_are_read_from_each_kind_of_server()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.ModelList = """
            {"data":[
              {"id":"llama","meta":{"n_ctx":16384,"n_ctx_train":262144}},
              {"id":"vllm","max_model_len":32768},
              {"id":"routed","context_length":128000,"pricing":{"prompt":"0.0000025","completion":"-1"}},
              {"id":"qwen2.5:latest"},
              {"id":"two words"},
              {"id":"old","shutdown_date":"2027-03-01"},
              {"id":"plain","meta":{"n_ctx_train":262144}}]}
            """;
        rig.Llm.LoadedModels = """{"models":[{"name":"qwen2.5:latest","context_length":4096}]}""";

        var models = await rig.Services.GetRequiredService<ProviderList>().Configured[1].ListModelsAsync(Token);

        Assert.Equal(
            [
                new AvailableModel("llama", 16_384, null, null, null),
                new AvailableModel("vllm", 32_768, null, null, null),
                new AvailableModel("routed", 128_000, 2.5m, null, null),
                new AvailableModel("qwen2.5:latest", 4_096, null, null, null),
                new AvailableModel("old", null, null, null, new(2027, 3, 1, 0, 0, 0, TimeSpan.Zero)),
                new AvailableModel("plain", null, null, null, null),
            ],
            models
        );
    }

    [Theory]
    [InlineData("Claude", "claude-sonnet-4-6")]
    [InlineData("Qwen", "qwen2.5")]
    public async Task A_model_that_is_gone_is_reported_with_the_available_ones(string name, string model)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.ModelList = """{"data":[{"id":"claude-sonnet-5-5"},{"id":"claude-haiku-5-5"}],"has_more":false}""";
        rig.Llm.Add(new LlmReply { Status = 404 });

        var failure = await rig.AskExpectingFailureAsync(name);

        Assert.Equal(ProviderErrorKind.Model, failure.Kind);
        Assert.StartsWith($"{name} does not offer the model {model}", failure.Message, StringComparison.Ordinal);
        Assert.Contains("claude-sonnet-5-5, claude-haiku-5-5", failure.Message, StringComparison.Ordinal);
        Assert.Equal(failure.Message, (await rig.GetEntryAsync(name)).SkipReason);
    }

    [Fact]
    public async Task A_model_known_to_be_retired_is_not_shown_as_ready()
    {
        await using var rig = await ProviderRig.StartAsync();

        using var claudeProvider = rig.Services.GetRequiredService<ModelProviderFactory>()(
            new ClaudeOptions { Model = "claude-sonnet-4-5" }.ToSettings(),
            new("", "KEY", _ => FakeLlm.Key)
        );

        Assert.StartsWith(
            "The provider has retired claude-sonnet-4-5. Choose one of claude-sonnet-5-5",
            claudeProvider.UnavailableReason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_model_without_a_price_works_up_to_its_daily_token_cap()
    {
        await using var rig = await ProviderRig.StartAsync(
            ("Agent:Claude:Model", "claude-next-9"),
            ("Agent:Claude:MaxOutputTokens", "1000"),
            ("Agent:Claude:DailyTokens", "3000")
        );
        rig.Llm.Fallback = _ => new(new LlmBlock.Output("Hello."));
        Assert.False((await rig.GetEntryAsync("Claude")).Card!.Price.IsFree);
        await rig.AskAsync("Claude");
        await rig.AskAsync("Claude");

        var failure = await rig.AskExpectingFailureAsync("Claude");

        Assert.Equal(ProviderErrorKind.Budget, failure.Kind);
        Assert.Contains("2,340 of its 3,000 daily tokens are used", failure.Message, StringComparison.Ordinal);
        Assert.Equal(2, rig.Llm.Requests.Count);
        rig.Time.Advance(TimeSpan.FromDays(1));
        Assert.Equal("Hello.", (await rig.AskAsync("Claude")).Text);
    }

    [Fact]
    public async Task Reserved_tokens_count_against_the_cap_until_the_call_is_settled()
    {
        await using var rig = await ProviderRig.StartAsync();
        var charge = new SpendCharge("s", "Claude", "m");
        var tokens = new TokenReservation(1_000, 1_000, 3_000);
        var entry = await rig.Spend.ReserveAsync(charge, 0, tokens, Token);

        await Assert.ThrowsAsync<ProviderException>(() => rig.Spend.ReserveAsync(charge, 0, tokens, Token));

        await rig.Spend.SettleAsync(entry, new(900, 0, 0, 100), 0);
        Assert.NotEqual(entry, await rig.Spend.ReserveAsync(charge, 0, tokens, Token));
    }
}
