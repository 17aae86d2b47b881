using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Compatibility.Data;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

[WithWorkers(WorkerGroups.Incidents)]
public sealed class BackgroundConsentTests
{
    private const string Qwen = "Agent:OpenAiCompatible:0";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    // No request is sent to these addresses.
    [Theory]
    [InlineData("http://192.168.1.5:8080/v1", "qwen2.5", "0", true, false)]
    [InlineData("http://127.0.0.1:8080/v1", "gateway", "3", false, false)]
    [InlineData("http://127.0.0.1:8080/v1", "qwen3:cloud", "0", false, true)]
    [InlineData("https://models.example/v1", "free", "0", false, true)]
    public async Task By_default_only_a_free_local_model_works_in_the_background_and_names_are_hidden_outside(
        string address,
        string model,
        string price,
        bool allowsBackground,
        bool hidesNames
    )
    {
        await using var rig = await ProviderRig.StartAsync(
            ($"{Qwen}:Endpoint", address),
            ($"{Qwen}:Model", model),
            ($"{Qwen}:InputPerMillion", price),
            ($"{Qwen}:KeyFile", "")
        );
        var selector = rig.Services.GetRequiredService<ModelSelector>();
        var providers = await rig.Services.GetRequiredService<ProviderList>().GetAllAsync(Cancellation);

        var expected = allowsBackground ? "Qwen" : null;
        Assert.Equal(expected, (await selector.GetCheapestAsync("health check", Cancellation))?.Name);
        Assert.Equal(expected, (await selector.GetCheapestAsync("memory", ["Claude", "Qwen"], Cancellation))?.Name);
        Assert.Equal(hidesNames, providers.Single(provider => provider.Name == "Qwen").HidesNames);
    }

    [Fact]
    public async Task A_model_that_an_earlier_release_stored_gets_the_defaults_and_keeps_a_later_choice()
    {
        using var folder = new TestFolder();
        new ReleasedData("42d17ce2").ExtractDataFolder(folder.File("data"));
        using (var released = new SqliteFile(folder.File("data/jarvis.db"), TimeProvider.System).OpenWriter())
        {
            released.Run(
                """
                DELETE FROM models;
                INSERT INTO models (name, kind, address, model, context_tokens, output_tokens, calls_tools, has_key, hide_names, added_at)
                VALUES ('Old', 'OpenAi', 'https://models.example/v1', 'm', 8192, 1024, 1, 0, 0, 0)
                """
            );
        }

        await using var rig = await ProviderRig.StartAsync(("Data:Folder", folder.File("data")));
        var store = rig.Services.GetRequiredService<Documents<ModelSettings>>();
        Assert.Equal((false, true), await ReadAsync());

        var stored = Assert.Single(await store.ListAsync(Cancellation));
        await store.SaveAsync(stored with { AllowBackground = true, HideNames = false }, Cancellation);

        Assert.Equal((true, false), await ReadAsync());

        async Task<(bool AllowsBackground, bool HidesNames)> ReadAsync()
        {
            var providers = await rig.Services.GetRequiredService<ProviderList>().GetAllAsync(Cancellation);
            var old = providers.Single(provider => provider.Name == "Old");
            return (old.AllowsBackground, old.HidesNames);
        }
    }

    [Theory]
    [InlineData("", "0", false, "Qwen")]
    [InlineData("", "3", false, null)]
    [InlineData("Claude", "0", false, null)]
    [InlineData("", "0", true, "Claude")]
    public async Task An_investigation_uses_a_hosted_model_without_consent_only_if_a_user_starts_it(
        string configured,
        string qwenPrice,
        bool byUser,
        string? expected
    )
    {
        await using var rig = await LlmRig.StartAsync(
            ("Agent:Claude:AllowBackground", "false"),
            ("Investigation:Provider", configured),
            ($"{Qwen}:InputPerMillion", qwenPrice)
        );
        var server = rig.Tools.Cluster.Server;
        var subject = new DiagnosisRequest("lab1", "guest/100", Symptom.Unspecified);
        var run = new InvestigationRun("1", subject, InvestigationToolbox.CreateCaller("1"), server.Time.GetUtcNow())
        {
            IsRequestedByUser = byUser,
        };

        var provider = await server
            .Services.GetRequiredService<ModelInvestigator>()
            .SelectProviderAsync(run, Cancellation);

        Assert.Equal(expected, provider?.Name);
        Assert.Equal(expected is null ? ModelSelector.DescribeMissingConsent("Claude") : null, run.Result.Note);
    }
}
