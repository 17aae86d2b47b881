using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.All)]
public sealed partial class LlamaCppTests(ITestOutputHelper output)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Llama_server_accepts_every_tool_schema()
    {
        await using var llama = await LlamaServer.StartAsync();
        var catalogue = ProductCatalogue.Instance;

        // All tools together do not fit in the model's context.
        foreach (var tools in catalogue.Tools.Chunk(100))
        {
            var (status, body) = await SendAsync(llama, tools, tool => ToolCalling.Declare(tool).JsonSchema);

            Assert.True(status == HttpStatusCode.OK, body);
            Assert.DoesNotMatch(GrammarError, llama.Log);
        }

        // Control: the gate's own schemas fail in both ways, so the assertions above can detect a bad schema.
        var (boundsStatus, _) = await SendAsync(llama, [catalogue.Find("read_file")!], tool => tool.Schema);
        Assert.NotEqual(HttpStatusCode.OK, boundsStatus);
        await SendAsync(llama, [catalogue.Find("write_file")!], tool => tool.Schema);
        await llama.WaitForLogAsync(GrammarError);
    }

    [Theory]
    [InlineData("40960", 5_000)]
    [InlineData("8192", 2_500)]
    public async Task Llama_server_accepts_the_first_request_within_its_token_limit(string context, int maxTokens)
    {
        await using var llama = await LlamaServer.StartAsync();
        await using var server = await TestServer.StartAsync([
            ("Demo:Scenario", "homelab"),
            ("Agent:OpenAiCompatible:0:Name", "Llama"),
            ("Agent:OpenAiCompatible:0:Endpoint", $"{llama.Http.BaseAddress}v1"),
            ("Agent:OpenAiCompatible:0:Model", "qwen3"),
            ("Agent:OpenAiCompatible:0:ContextTokens", context),
            ("Agent:OpenAiCompatible:0:MaxOutputTokens", "64"),
            ("Monitoring:GuessByModel", "false"),
            ("Monitoring:SummariseByModel", "false"),
        ]);
        var cluster = server.Services.GetRequiredService<LiveClusters>().Only!;
        await server.Time.RunUntilAsync(() => cluster.Current.View.Guests.Count > 0, TimeSpan.FromMilliseconds(250));

        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/chat",
            new { message = "Why is jellyfin slow?", provider = "Llama" },
            (await server.SignInAsync()).Access
        );

        var answer = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.True(answer.GetProperty("provider").GetString() == "Llama", $"{answer}\n{llama.Log}");
        Assert.True(answer.GetProperty("error").ValueKind == JsonValueKind.Null, $"{answer}");
        Assert.DoesNotMatch(GrammarError, llama.Log);
        var tokens = answer.GetProperty("usage").GetProperty("inputTokens").GetInt32();
        output.WriteLine($"First request at a context of {context}: {tokens} tokens");
        // Without any tools the request has about 1,000 tokens.
        Assert.InRange(tokens, 1_500, maxTokens);
    }

    private static async Task<(HttpStatusCode Status, string Body)> SendAsync(
        LlamaServer llama,
        IEnumerable<Tool> tools,
        Func<Tool, JsonElement> getSchema
    )
    {
        var request = new
        {
            max_tokens = 1,
            messages = new[] { new { role = "user", content = "Hello" } },
            tools = tools.Select(tool => new
            {
                type = "function",
                function = new
                {
                    name = tool.Name,
                    description = tool.Description,
                    parameters = getSchema(tool),
                },
            }),
        };
        using var response = await llama.Http.PostAsJsonAsync("/v1/chat/completions", request, Cancellation);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    [GeneratedRegex(
        "(error|failed).*grammar|grammar.*(error|failed)|schema conversion was incomplete",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex GrammarError { get; }
}
