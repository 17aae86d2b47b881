using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Compatibility;

namespace Jarvis.Server.Tests.LanguageModels.Spending;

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
}
