using Jarvis.Server.Tests.Assistant.Support;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>A server with the demo cluster and a mock model, used once in each way so that responses have content.</summary>
public sealed class ApiServerFixture : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private FakeLlm? _model;
    private TestServer? _server;
    private JsonClient? _admin;
    private JsonClient? _apiKey;

    internal IServiceProvider Services => _server!.Services;

    internal JsonClient Admin => _admin!;

    internal JsonClient ApiKey => _apiKey!;

    internal string ChatSessionId { get; private set; } = "";

    internal string FirstScrape { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        _model = await FakeLlm.StartAsync();
        _model.Fallback = _ => new(new LlmBlock.Output("Hello."));
        await File.WriteAllTextAsync(_folder.File("key"), FakeLlm.Key, TestContext.Current.CancellationToken);
        _server = await TestServer.StartAsync([
            ("Agent:OpenAiCompatible:0:Name", "Mock"),
            ("Agent:OpenAiCompatible:0:Endpoint", new Uri(_model.Address, "/v1").ToString()),
            ("Agent:OpenAiCompatible:0:Model", "mock"),
            ("Agent:OpenAiCompatible:0:ContextTokens", "200000"),
            ("Agent:OpenAiCompatible:0:KeyFile", _folder.File("key")),
        ]);
        _admin = await new JsonClient(_server.Http).SignInAsync("admin", TestServer.Password);

        // Counters and histograms count from the first scrape on.
        FirstScrape = await ScrapeAsync();
        using (var newConnection = _server.NewClient())
        {
            await newConnection.GetStringAsync("/openapi/v1.json", TestContext.Current.CancellationToken);
        }

        await Admin.PostAsync("/api/demo", new { scenario = "three-nodes" });
        await Polling.UntilAsync("the demo cluster", async () =>
            (await Admin.GetAsync("/api/clusters"))[0]?["quorate"] is not null
        );
        var key = new
        {
            name = "compatibility",
            role = "operator",
            ceiling = "yellow",
        };
        _apiKey = Admin.WithToken((await Admin.PostAsync("/api/keys", key))["secret"]);
        var answer = await Admin.PostAsync("/api/chat", new { message = "Write a poem", provider = "Mock" });
        Assert.Equal("Hello.", $"{answer["text"]}{answer["error"]}");
        ChatSessionId = $"{answer["sessionId"]}";
        await Admin.PostAsync("/api/chat", new { message = "list the vms", sessionId = ChatSessionId });
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }

        if (_model is not null)
        {
            await _model.DisposeAsync();
        }

        _folder.Dispose();
    }

    internal async Task<string> ScrapeAsync() =>
        await JsonClient.ReadTextAsync(await Admin.SendAsync(HttpMethod.Get, "/metrics"));
}
