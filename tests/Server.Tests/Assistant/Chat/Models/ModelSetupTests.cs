using System.Globalization;
using System.Text.Json;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Listing, adding and testing a model through the API.</summary>
[WithWorkers(WorkerGroups.Assistant)]
public sealed class ModelSetupTests
{
    private static LlmReply Ok => new(new LlmBlock.Output("OK"));

    [Fact]
    public async Task A_local_model_is_listed_tested_with_real_tools_and_saved_with_its_reported_context()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var server = await TestServer.StartAsync();
        var token = (await server.SignInAsync()).Access;
        var address = $"{llm.Address}v1";
        llm.ModelList = """{"data":[{"id":"qwen3","max_model_len":32768}]}""";
        var request = new
        {
            kind = "openAi",
            name = "Local",
            address,
            model = "qwen3",
            key = (string?)FakeLlm.Key,
            thinking = "off",
        };

        var listed = await PostAsync(server, token, "/api/models/available", request, 200);
        Assert.Equal(32_768, listed.GetProperty("models")[0].GetProperty("contextTokens").GetInt32());

        llm.Add(new LlmReply(new LlmBlock.Output("<think>Hm")) { StopReason = "length" });
        var refused = await PostAsync(server, token, "/api/models", request, 422);
        Assert.Contains(
            "returned an empty answer",
            refused.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );

        llm.Requests.Clear();
        llm.Add(new LlmReply(new LlmBlock.ToolCall("c1", "inspect", "{}")), Ok, Ok, Ok);
        var saved = (await PostAsync(server, token, "/api/models", request, 200)).GetProperty("models")[0];
        Assert.Equal(
            (32_768, true, "off"),
            (
                saved.GetProperty("contextTokens").GetInt32(),
                saved.GetProperty("callsTools").GetBoolean(),
                saved.GetProperty("thinking").GetString()
            )
        );
        Assert.Equal([true, true, true, false], llm.Requests.Select(sent => sent.Body["tools"] is not null));
        Assert.Equal("none", llm.Requests.ElementAt(2).Body["tool_choice"]!.ToString());
        Assert.All(llm.Requests.Take(3), sent =>
            Assert.Contains("read_more", sent.Body["tools"]!.ToJsonString(), StringComparison.Ordinal)
        );
        Assert.Equal(
            ["system", "user", "assistant", "tool", "assistant", "user"],
            llm.Requests.ElementAt(2).Body["messages"]!.AsArray().Select(message => message!["role"]!.ToString())
        );

        // The saved key is used for its own host only.
        await PostAsync(server, token, "/api/models/available", request with { key = null }, 200);
        await using var other = await FakeLlm.StartAsync();
        var moved = request with { key = null, address = $"{other.Address}v1" };
        Assert.Equal(
            "MODEL_KEY",
            (await PostAsync(server, token, "/api/models/available", moved, 400)).GetProperty("code").GetString()
        );
        var otherScheme = moved with { address = request.address.Replace("http:", "https:", StringComparison.Ordinal) };
        Assert.Equal(
            "MODEL_KEY",
            (await PostAsync(server, token, "/api/models/available", otherScheme, 400)).GetProperty("code").GetString()
        );
    }

    [Fact]
    public async Task A_new_Claude_model_is_saved_with_a_token_cap_and_its_test_warns()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var server = await TestServer.StartAsync([("Agent:Claude:BaseUrl", $"{llm.Address}")]);
        var token = (await server.SignInAsync()).Access;
        llm.ModelList = """
            {"data":[{"id":"claude-next-9","max_input_tokens":1000000,"retires_at":"2027-01-22T00:00:00Z"},{"id":"claude-sonnet-5-5"}],"has_more":false}
            """;
        llm.Fallback = _ => new(new LlmBlock.Thinking("Hm.", $"sig-{llm.Requests.Count}"), new LlmBlock.Output("OK"));
        var request = new
        {
            kind = "claude",
            model = "claude-next-9",
            key = FakeLlm.Key,
            dailyTokens = 500_000,
        };

        var listed = await PostAsync(server, token, "/api/models/available", request, 200);
        var saved = (await PostAsync(server, token, "/api/models", request, 200)).GetProperty("models")[0];
        var tested = await PostAsync(server, token, "/api/models/Claude/test", new { }, 200);

        Assert.Equal(
            ["null", "2"],
            listed
                .GetProperty("models")
                .EnumerateArray()
                .Select(model => model.GetProperty("inputPerMillion").GetRawText())
        );
        Assert.Equal(
            (JsonValueKind.Null, 500_000, JsonValueKind.Null),
            (
                saved.GetProperty("inputPerMillion").ValueKind,
                saved.GetProperty("dailyTokens").GetInt32(),
                saved.GetProperty("error").ValueKind
            )
        );
        Assert.Collection(
            tested.GetProperty("warnings").EnumerateArray().Select(warning => warning.GetString()),
            warning => Assert.StartsWith("The model did not call a tool", warning, StringComparison.Ordinal),
            warning => Assert.Equal("The provider retires claude-next-9 on 2027-01-22.", warning)
        );
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("0.000002", "2 0.2 null")]
    [InlineData("0", "null null 500000")]
    public async Task A_listed_price_is_saved_but_does_not_make_a_model_free(string perToken, string expected)
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var server = await TestServer.StartAsync();
        llm.Fallback = _ => Ok;
        llm.ModelList = $$$"""
            {"data":[{"id":"big","context_length":1000000,"pricing":{"prompt":"{{{perToken}}}","completion":"{{{perToken}}}","input_cache_read":"0.0000002"}}]}
            """;
        var request = new
        {
            kind = "openAi",
            provider = "openrouter",
            address = $"{llm.Address}v1",
            model = "big",
            key = FakeLlm.Key,
        };

        var saved = (
            await PostAsync(server, (await server.SignInAsync()).Access, "/api/models", request, 200)
        ).GetProperty("models")[0];

        Assert.Equal(("OpenRouter", "128000"), (saved.GetProperty("name").GetString(), GetNumber("contextTokens")));
        Assert.Equal(
            expected,
            $"{GetNumber("inputPerMillion")} {GetNumber("cacheReadPerMillion")} {GetNumber("dailyTokens")}"
        );

        string GetNumber(string name) =>
            saved.GetProperty(name).Deserialize<double?>()?.ToString(CultureInfo.InvariantCulture) ?? "null";
    }

    private static async Task<JsonElement> PostAsync<T>(
        TestServer server,
        string token,
        string path,
        T body,
        int status
    )
    {
        using var response = await server.SendAsync(HttpMethod.Post, path, body, token);
        var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.True(status == (int)response.StatusCode, $"{path}: {response.StatusCode} {text}");
        return JsonElement.Parse(text);
    }
}
