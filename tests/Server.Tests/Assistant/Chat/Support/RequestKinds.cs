using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Compatibility;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Adds a model as the dashboard does, and sends it each kind of request that Jarvis has, with the real tools.</summary>
internal sealed class RequestKinds(IChatClient client, ModelCard card, IList<AITool> tools)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ModelCard Card => card;

    /// <summary>The server runs its model test first.</summary>
    public static async Task<RequestKinds> AddModelAsync(
        TestServer server,
        string provider,
        string address,
        string model,
        string? key
    )
    {
        var admin = await new JsonClient(server.Http).SignInAsync("admin", TestServer.Password);
        var kind = provider is "anthropic" ? "claude" : "openAi";
        await admin.PostAsync(
            "/api/models",
            new
            {
                kind,
                provider,
                name = "Tested",
                address,
                model,
                key,
                maxOutputTokens = 64,
            }
        );
        var entry = Assert.Single(
            await server.Services.GetRequiredService<ProviderChain>().GetOrderedAsync([], "", Cancellation)
        );
        var declarations = server.Services.GetRequiredService<ToolDeclarations>();
        return new(entry.Client!, entry.Card!, [.. declarations.GetForModel(entry.Card!)]);
    }

    /// <summary>Returns the input tokens of each kind of request that has no image.</summary>
    public async Task<Dictionary<string, long>> SendTextRequestsAsync()
    {
        var question = new ChatMessage(ChatRole.User, "Why is jellyfin slow?");
        var notice = new ChatMessage(ChatRole.User, "Server notice: the job is complete.");
        // The calls are those of another model, as after a fallback.
        ChatMessage[] round =
        [
            question,
            new(ChatRole.Assistant, [new TextContent("I will check."), CreateCall("call_1"), CreateCall("call_2")]),
            new(
                ChatRole.Tool,
                [new FunctionResultContent("call_1", "cpu: 97 %"), new FunctionResultContent("call_2", "ok")]
            ),
        ];
        var background = BackgroundJobOptions.Create(card, 64);
        (string Name, ChatMessage[] History, ChatOptions Options)[] requests =
        [
            ("question", [question], WithTools(new(), ChatToolMode.Auto)),
            (
                "after a notice",
                [question, new(ChatRole.Assistant, "It is busy."), notice, question],
                WithTools(new(), ChatToolMode.Auto)
            ),
            ("tool results", round, WithTools(new(), ChatToolMode.Auto)),
            ("last round", round, WithTools(new(), ChatToolMode.None)),
            ("voice and investigation", round, WithTools(background.Clone(), ChatToolMode.Auto)),
            (
                "report",
                [.. round, new(ChatRole.User, "Write the report.")],
                WithTools(background.Clone(), ChatToolMode.None)
            ),
            ("summary", [question], background),
        ];
        var prompt = SystemPromptBuilder.Build([], DateTimeOffset.UnixEpoch, null, null);
        Dictionary<string, long> inputTokens = [];
        foreach (var (name, history, options) in requests)
        {
            try
            {
                var response = await client.GetResponseAsync(prompt.ApplyTo(history), options, Cancellation);
                inputTokens[name] = response.Usage!.InputTokenCount!.Value;
            }
            catch (ProviderException e)
            {
                Assert.Fail($"{name}: {e.Message}");
            }
        }

        return inputTokens;
    }

    public Task<ChatResponse> SendImageAsync() =>
        client.GetResponseAsync(
            ImageAnalyzer.CreateRequest(ModelTester.TestImage, "Who is there?"),
            BackgroundJobOptions.Create(card, 64),
            Cancellation
        );

    private FunctionCallContent CreateCall(string id) =>
        RawArguments.CreateCall(id, tools[0].Name, """{"name":"jellyfin"}""");

    private ChatOptions WithTools(ChatOptions options, ChatToolMode mode)
    {
        options.Tools = tools;
        options.ToolMode = mode;
        return options;
    }
}
