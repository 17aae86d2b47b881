using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Compatibility;
using Jarvis.Server.Tests.Compatibility.Data;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class UnpricedModelTests
{
    /// <summary>The models are saved untested, so no address is contacted.</summary>
    [Fact]
    public async Task A_hosted_model_without_a_price_is_capped_instead_of_counted_as_free()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await new JsonClient(server.Http).SignInAsync("admin", TestServer.Password);

        var hosted = await AddAsync("Hosted", "https://api.models.example/v1", "a-key-for-tests");
        var keyless = await AddAsync("Keyless", "https://ollama.home.example/v1", null);
        var local = await AddAsync("Local", "http://127.0.0.1:9/v1", "a-key-for-tests");
        var declaredFree = await AddAsync("Declared", "https://ollama.home.example/v1", null, 0);
        var billable = await AddAsync("Billable", "https://api.models.example/v1", "a-key-for-tests", 0);

        Assert.Equal((500_000, null), Describe(hosted));
        Assert.Equal(128_000, (int?)hosted["contextTokens"]);
        Assert.Equal((500_000, null), Describe(keyless));
        Assert.Equal((500_000, null), Describe(billable));
        Assert.Equal((null, 0m), Describe(declaredFree));
        Assert.Equal((null, 0m), Describe(local));

        async Task<JsonNode> AddAsync(string name, string address, string? key, decimal? price = null)
        {
            var request = new
            {
                kind = "openAi",
                name,
                address,
                key,
                model = "large",
                inputPerMillion = price,
                outputPerMillion = price,
                skipTest = true,
            };
            var models = (await admin.PostAsync("/api/models", request))["models"]!.AsArray();
            return models.Single(model => $"{model!["name"]}" == name)!;
        }

        static (int? DailyTokens, decimal? Price) Describe(JsonNode model) =>
            ((int?)model["dailyTokens"], (decimal?)model["inputPerMillion"]);
    }

    /// <summary>The rows have the defaults of that release's form. No request is sent.</summary>
    [Fact]
    public async Task A_hosted_model_that_release_0_3_0_saved_as_free_gets_a_price_or_a_cap()
    {
        using var folder = new TestFolder();
        new ReleasedData("42d17ce2").ExtractDataFolder(folder.File("data"));
        using (var released = new SqliteFile(folder.File("data/jarvis.db"), TimeProvider.System).OpenWriter())
        {
            released.Run(
                """
                DELETE FROM models;
                INSERT INTO models (name, address, model, has_key, kind, context_tokens, output_tokens, calls_tools, hide_names, added_at)
                SELECT *, 'OpenAi', 8192, 2048, 1, 0, 0 FROM (VALUES
                    ('A', 'https://api.openai.com/v1', 'gpt-6-sol', 1),
                    ('B', 'https://generativelanguage.googleapis.com/v1beta/openai/', 'gemini-next', 1),
                    ('C', 'https://api.deepseek.com/', 'deepseek-v4-pro', 1),
                    ('D', 'https://api.models.example/v1', 'large', 1),
                    ('E', 'http://127.0.0.1:9/v1', 'qwen3', 0))
                """
            );
        }

        await using var rig = await ProviderRig.StartAsync(("Data:Folder", folder.File("data")));
        var list = rig.Services.GetRequiredService<ProviderList>();
        var saved = (await list.GetAllAsync(TestContext.Current.CancellationToken)).Except(list.Configured).ToList();

        Assert.Equal(["openai", "gemini", "deepseek", "other", "other"], saved.Select(model => model.Preset.Id));
        Assert.Equal([128_000, 128_000, 128_000, 8_192, 8_192], saved.Select(model => model.Card.ContextTokens));
        Assert.Equal([2m, 0m, 1.32m, 0m, 0m], saved.Select(model => model.Card.Price.Input));
        Assert.Equal([null, 500_000, null, 500_000, null], saved.Select(model => model.Card.DailyTokens));
        Assert.Equal(["E"], saved.Where(model => model.Card.Price.IsFree).Select(model => model.Name));
    }
}
