using System.Text;
using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Models that are added in Settings, with fakes of both provider APIs on loopback.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class ModelsApiTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string WrongKey = "sk-wrong-0123456789";
    private static LlmReply Ok => new(new LlmBlock.Output("OK"));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_added_model_answers_the_next_message_and_survives_a_restart()
    {
        await using var llm = await FakeLlm.StartAsync();
        using var data = new TestFolder();
        await using (var server = await StartAsync(llm, data))
        {
            var admin = (await server.SignInAsync()).Access;
            Assert.Equal("built-in", (await AskAsync(server, admin)).GetProperty("provider").GetString());
            llm.Add(Ok, Ok, Ok, new LlmReply(new LlmBlock.Output("Once upon a time.")));

            var models = await SendAsync(
                server,
                HttpMethod.Post,
                "/api/models",
                200,
                new
                {
                    kind = "claude",
                    model = "claude-sonnet-5-5",
                    key = FakeLlm.Key,
                },
                admin
            );

            var claude = Assert.Single(models.GetProperty("models").EnumerateArray());
            Assert.Equal(
                ("Claude", false, true, 2m, JsonValueKind.Null),
                (
                    claude.GetProperty("name").GetString(),
                    claude.GetProperty("configured").GetBoolean(),
                    claude.GetProperty("hasKey").GetBoolean(),
                    claude.GetProperty("inputPerMillion").GetDecimal(),
                    claude.GetProperty("error").ValueKind
                )
            );
            Assert.Equal("Once upon a time.", (await AskAsync(server, admin)).GetProperty("text").GetString());
            var spent = await SendAsync<object>(server, HttpMethod.Get, "/api/spend", 200, null, admin);
            Assert.True(spent.GetProperty("priced").GetBoolean() && spent.GetProperty("today").GetInt64() > 0);
        }

        await using var restarted = await StartAsync(llm, data);
        llm.Add(new LlmReply(new LlmBlock.Output("The end.")));
        Assert.Equal(
            "The end.",
            (await AskAsync(restarted, (await restarted.SignInAsync()).Access)).GetProperty("text").GetString()
        );
    }

    [Fact]
    public async Task A_wrong_key_is_reported_and_not_saved_unless_the_test_is_skipped()
    {
        await using var llm = await FakeLlm.StartAsync();
        using var data = new TestFolder();
        await using var server = await StartAsync(llm, data);
        var admin = (await server.SignInAsync()).Access;
        var claude = new
        {
            kind = "claude",
            model = "claude-sonnet-5-5",
            key = WrongKey,
            skipTest = false,
        };

        var refused = await SendAsync(server, HttpMethod.Post, "/api/models", 422, claude, admin);

        Assert.StartsWith(
            "Claude rejected the API key (HTTP 401). Check that the key in the API key field",
            refused.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        Assert.Empty(FindFilesContaining(data, WrongKey));
        Assert.Empty(ListKeys(server));
        await SendAsync(server, HttpMethod.Post, "/api/models", 200, claude with { skipTest = true }, admin);
        Assert.Contains(
            "Settings → Models",
            (await SendAsync<object>(server, HttpMethod.Post, "/api/models/claude/test", 422, null, admin))
                .GetProperty("detail")
                .GetString(),
            StringComparison.Ordinal
        );
        llm.Add(Ok, Ok, Ok, Ok, Ok, Ok);
        await SendAsync(server, HttpMethod.Put, "/api/models/Claude", 200, claude with { key = FakeLlm.Key }, admin);
        Assert.Equal(
            "claude-sonnet-5-5",
            (await SendAsync<object>(server, HttpMethod.Post, "/api/models/Claude/test", 200, null, admin))
                .GetProperty("model")
                .GetString()
        );
    }

    [Fact]
    public async Task A_key_is_stored_only_encrypted_and_deleted_with_its_model()
    {
        await using var llm = await FakeLlm.StartAsync();
        using var data = new TestFolder();
        await using var server = await StartAsync(llm, data);
        var admin = (await server.SignInAsync()).Access;
        var qwen = new
        {
            kind = "openAi",
            name = "Qwen 2.5",
            address = $"{new Uri(llm.Address, "/v1")}",
            model = "qwen2.5",
            key = (string?)FakeLlm.Key,
        };
        llm.Add(Ok, Ok, Ok, new LlmReply(new LlmBlock.Output("Once.")));
        List<string> outputs =
        [
            $"{await SendAsync(server, HttpMethod.Post, "/api/models", 200, qwen, admin)}",
            $"{await AskAsync(server, admin)}",
        ];

        // The saved key is not sent to a different address.
        var moved = await SendAsync(
            server,
            HttpMethod.Put,
            "/api/models/Qwen 2.5",
            400,
            qwen with
            {
                address = "http://127.0.0.1:1/v1",
                key = null,
            },
            admin
        );
        Assert.Contains(
            "Enter the API key of the model Qwen 2.5 again",
            moved.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        outputs.Add(
            $"{await SendAsync(server, HttpMethod.Put, "/api/models/Qwen 2.5", 200, qwen with { key = null }, admin)}"
        );
        foreach (var path in new[] { "/api/models", "/api/chat/providers", "/api/spend", "/api/events", "/metrics" })
        {
            outputs.Add(await GetTextAsync(server, path, admin));
        }

        outputs.AddRange(server.Log.All);

        Assert.DoesNotContain(outputs, t => t.Contains(FakeLlm.Key, StringComparison.Ordinal));
        Assert.Empty(FindFilesContaining(data, FakeLlm.Key));
        Assert.Equal([FakeLlm.Key], ListKeys(server));

        await SendAsync<object>(server, HttpMethod.Delete, "/api/models/qwen 2.5", 200, null, admin);
        Assert.Empty(ListKeys(server));
        var events = server.Services.GetRequiredService<EventLog>();
        await events.AppendAsync(
            new()
            {
                Type = "test.marker",
                Severity = Severity.Info,
                Source = Source.System,
                Summary = "marker",
            },
            Cancellation
        );
        Assert.Equal(
            ["model.removed", "model.changed", "model.added"],
            (await events.ReadAsync(new() { Type = "model", Limit = 10 }, Cancellation)).Items.Select(e => e.Event.Type)
        );
    }

    [Fact]
    public async Task An_empty_key_removes_the_stored_one()
    {
        await using var llm = await FakeLlm.StartAsync();
        using var data = new TestFolder();
        await using var server = await StartAsync(llm, data);
        var admin = (await server.SignInAsync()).Access;
        var qwen = new
        {
            kind = "openAi",
            name = "Qwen",
            address = $"{new Uri(llm.Address, "/v1")}",
            model = "qwen2.5",
            key = FakeLlm.Key,
            skipTest = true,
        };
        await SendAsync(server, HttpMethod.Post, "/api/models", 200, qwen, admin);

        var saved = await SendAsync(server, HttpMethod.Put, "/api/models/Qwen", 200, qwen with { key = "" }, admin);

        Assert.False(saved.GetProperty("models")[0].GetProperty("hasKey").GetBoolean());
        Assert.Empty(ListKeys(server));
    }

    [Theory]
    [InlineData("""{"kind":"claude","model":"claude-sonnet-5-5"}""", "Claude needs an API key")]
    [InlineData("""{"kind":"claude","provider":"ollama","model":"m","key":"sk-1"}""", "must be one of anthropic")]
    [InlineData("""{"kind":"claude","model":"m","key":"sk-1","workspaceId":"a b"}""", "The workspace ID must")]
    [InlineData(
        """{"kind":"openAi","provider":"gemini","address":"http://127.0.0.1:1","model":"m"}""",
        "Gemini needs an API key"
    )]
    [InlineData(
        """{"kind":"claude","model":"claude-sonnet-5-5","key":"two words"}""",
        "found white space inside the key"
    )]
    [InlineData("""{"kind":"openAi","model":"m","address":"http://127.0.0.1:1/v1"}""", "Enter a name")]
    [InlineData(
        """{"kind":"openAi","name":"../up","model":"m","address":"http://127.0.0.1:1/v1"}""",
        "letters, digits"
    )]
    [InlineData("""{"kind":"openAi","name":"x","model":"m","address":"127.0.0.1:1"}""", "must start with http://")]
    [InlineData(
        """{"kind":"openAi","name":"x","model":"m","address":"http://10.0.0.1:1/v1","key":"sk-1"}""",
        "must start with https://"
    )]
    [InlineData(
        """{"kind":"openAi","name":"x","model":"m","address":"http://127.0.0.1:1/v1","contextTokens":1024,"maxOutputTokens":1024}""",
        "The output limit must be less than the context window."
    )]
    [InlineData(
        """{"kind":"openAi","name":"x","model":"m","address":"http://127.0.0.1:1/v1","inputPerMillion":1}""",
        "both the input price and the output price"
    )]
    [InlineData(
        """{"kind":"openAi","name":"x","model":"m","address":"http://127.0.0.1:1/v1","contextTokens":5}""",
        "The context window must be between 1024 and 2000000 tokens."
    )]
    public async Task Invalid_settings_are_rejected_with_an_explanation(string body, string expected)
    {
        var (server, llm, _) = await shared.GetAsync(ServerWithModel.CreateAsync);

        var refused = await SendAsync(
            server,
            HttpMethod.Post,
            "/api/models",
            400,
            JsonElement.Parse(body),
            (await server.SignInAsync()).Access
        );

        Assert.Contains(expected, $"{refused}", StringComparison.Ordinal);
        Assert.Empty(llm.Requests);
    }

    [Fact]
    public async Task An_unreachable_server_is_reported_before_the_model_is_saved()
    {
        await using var llm = await FakeLlm.StartAsync();
        using var data = new TestFolder();
        await using var server = await StartAsync(llm, data);
        var refused = await SendAsync(
            server,
            HttpMethod.Post,
            "/api/models",
            422,
            new
            {
                kind = "openAi",
                name = "x",
                model = "m",
                address = "http://127.0.0.1:1/v1",
            },
            (await server.SignInAsync()).Access
        );
        Assert.Contains(
            "x cannot be reached at 127.0.0.1:1",
            refused.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task New_caps_apply_from_the_next_message()
    {
        await using var llm = await FakeLlm.StartAsync();
        using var data = new TestFolder();
        await using var server = await StartAsync(llm, data);
        var admin = (await server.SignInAsync()).Access;
        llm.Add(Ok, Ok, Ok);
        await SendAsync(
            server,
            HttpMethod.Post,
            "/api/models",
            200,
            new
            {
                kind = "claude",
                model = "claude-sonnet-5-5",
                key = FakeLlm.Key,
            },
            admin
        );

        var capped = await SendAsync(server, HttpMethod.Put, "/api/spend/caps", 200, new { dailyUsd = 0 }, admin);

        var version = capped.GetProperty("caps").GetProperty("version").GetInt64();
        Assert.NotEqual(0, version);
        Assert.Equal(
            $$"""{"dailyUsd":0,"monthlyUsd":30,"dailyFixed":false,"monthlyFixed":false,"version":{{version}}}""",
            capped.GetProperty("caps").GetRawText()
        );
        Assert.Contains(
            "set in Settings → Models",
            capped.GetProperty("models")[0].GetProperty("error").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal("built-in", (await AskAsync(server, admin)).GetProperty("provider").GetString());
        await SendAsync(server, HttpMethod.Put, "/api/spend/caps", 400, new { dailyUsd = -1 }, admin);
    }

    [Fact]
    public async Task Models_and_caps_from_the_configuration_are_read_only()
    {
        await using var llm = await FakeLlm.StartAsync();
        using var data = new TestFolder();
        await using var server = await StartAsync(
            llm,
            data,
            ("Agent:DailyUsd", "1.5"),
            ("Agent:OpenAiCompatible:0:Name", "Qwen"),
            ("Agent:OpenAiCompatible:0:Model", "qwen2.5"),
            ("Agent:OpenAiCompatible:0:Endpoint", "http://127.0.0.1:1/v1")
        );
        var admin = (await server.SignInAsync()).Access;
        var qwen = new
        {
            kind = "openAi",
            name = "qwen",
            model = "m",
            address = "http://127.0.0.1:1/v1",
            skipTest = true,
        };

        var models = await SendAsync<object>(server, HttpMethod.Get, "/api/models", 200, null, admin);

        Assert.True(
            Assert.Single(models.GetProperty("models").EnumerateArray()).GetProperty("configured").GetBoolean()
        );
        Assert.Equal(
            """{"dailyUsd":1.5,"monthlyUsd":30,"dailyFixed":true,"monthlyFixed":false,"version":0}""",
            models.GetProperty("caps").GetRawText()
        );
        await SendAsync(server, HttpMethod.Post, "/api/models", 409, qwen, admin);
        await SendAsync(server, HttpMethod.Put, "/api/models/Qwen", 409, qwen, admin);
        await SendAsync<object>(server, HttpMethod.Delete, "/api/models/Qwen", 409, null, admin);
        await SendAsync(server, HttpMethod.Put, "/api/spend/caps", 409, new { dailyUsd = 5 }, admin);
    }

    private static Task<TestServer> StartAsync(
        FakeLlm llm,
        TestFolder data,
        params (string Key, string Value)[] settings
    ) => TestServer.StartAsync([("Agent:Claude:BaseUrl", $"{llm.Address}"), .. settings], data: data.File("data"));

    private static Task<JsonElement> AskAsync(TestServer server, string access) =>
        SendAsync(server, HttpMethod.Post, "/api/chat", 200, new { message = "tell me a tale" }, access);

    private static async Task<JsonElement> SendAsync<T>(
        TestServer server,
        HttpMethod method,
        string path,
        int status,
        T? body,
        string access
    )
    {
        using var answer = body is null
            ? await server.SendAsync(method, path, access)
            : await server.SendAsync(method, path, body, access);
        var text = await answer.Content.ReadAsStringAsync(Cancellation);
        Assert.True(status == (int)answer.StatusCode, $"{method} {path}: {answer.StatusCode} {text}");
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    private static async Task<string> GetTextAsync(TestServer server, string path, string access)
    {
        using var answer = await server.SendAsync(HttpMethod.Get, path, access);
        return await answer.Content.ReadAsStringAsync(Cancellation);
    }

    /// <summary>Returns the decrypted keys in the database.</summary>
    private static List<string> ListKeys(TestServer server) =>
        server
            .Services.GetRequiredService<AppDb>()
            .Read(connection => SecretRows.List(connection, ModelConnection.Kind.Document.Name))
            .ConvertAll(row => server.Services.GetRequiredService<SecretProtector>().Unprotect(row.Purpose, row.Value));

    /// <summary>Returns the files in the data folder that contain the text.</summary>
    private static List<string> FindFilesContaining(TestFolder data, string text) =>
        [
            .. TestFolder
                .Read(data.File("data"))
                .Select(f =>
                    SecretKey.IsEncrypted(f.Bytes)
                        ? (f.File, Bytes: new SecretProtector(data.File("data")).ReadFile(f.File))
                        : f
                )
                .Where(f => f.Bytes.AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0)
                .Select(f => f.File),
        ];

    private sealed record ServerWithModel(TestServer Server, FakeLlm Llm, TestFolder Data) : IAsyncDisposable
    {
        public static async Task<ServerWithModel> CreateAsync()
        {
            var llm = await FakeLlm.StartAsync();
            var data = new TestFolder();
            return new(await StartAsync(llm, data), llm, data);
        }

        public async ValueTask DisposeAsync()
        {
            await Server.DisposeAsync();
            await Llm.DisposeAsync();
            Data.Dispose();
        }
    }
}
