using Jarvis.Integrations.Cameras;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Holds a short conversation in the shape of a real one: the system prompt, the real tool declarations, a tool result and a
/// follow-up question. Then sends a request as background work does, and an image if the cameras may use the model. No tool runs,
/// and neither cluster data nor a camera's image is sent.
/// </summary>
internal sealed class ModelTester(
    ProviderChain chain,
    ToolDeclarations declarations,
    Documents<NvrSettings> frigate,
    Documents<CameraRules> cameraRules,
    TimeProvider time
)
{
    private const string ToolQuestion = "Read the cluster status with one tool call, then answer with the word OK.";
    private const string PlainQuestion = "Answer with the word OK.";
    private const string FollowUp = "Without a tool, answer with the word OK again.";
    private const string ToolResult = "This is a connection test, so the tool was not run. Answer with the word OK.";
    private const string Context = "# Current state\nThis is a connection test.";
    private const int BackgroundAnswerTokens = 64;

    /// <summary>A gray JPEG image of 64 × 64 pixels.</summary>
    internal static byte[] TestImage { get; } =
        Convert.FromBase64String(
            "/9j/4AAQSkZJRgABAQAAAQABAAD/2wBDAAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB"
                + "AQEBAQEBAQEBAQEBAQEBAQH/wAARCABAAEADAREAAhEAAxEA/8QAFAABAAAAAAAAAAAAAAAAAAAAAP/EABQQAQAAAAAAAAAA"
                + "AAAAAAAAAAD/2gAMAwEAAgADAAA/AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAP/Z"
        );

    /// <summary>Runs the test conversation.</summary>
    /// <exception cref="ProviderException">A request failed.</exception>
    public async Task<ModelTestResult> TestAsync(ModelProvider provider, CancellationToken cancellationToken)
    {
        if (provider.UnavailableReason is { } reason)
        {
            throw new ProviderException(provider.Name, ProviderErrorKind.Key, reason);
        }

        var started = time.GetTimestamp();
        var card = provider.Card;
        var client = chain.CreateTestClient(provider, card);
        var systemPrompt = SystemPromptBuilder.Build([], time.GetUtcNow(), null, null) with { CurrentState = Context };
        var options = new ChatOptions { Tools = [.. declarations.GetForModel(card)] };
        List<ChatMessage> history = [new(ChatRole.User, card.CallsTools ? ToolQuestion : PlainQuestion)];

        var calledTool = await SendAsync();
        if (calledTool && await SendAsync())
        {
            // Some chat templates reject a user message directly after a tool result.
            history.Add(new(ChatRole.Assistant, "OK"));
        }

        history.Add(new(ChatRole.User, FollowUp));
        // As in the last round of a spoken request, and in the report of an investigation.
        options.ToolMode = ChatToolMode.None;
        options.Reasoning = new() { Effort = ReasoningEffort.None };
        await SendAsync();
        await client.GetResponseAsync(
            [new(ChatRole.System, Context), new(ChatRole.User, PlainQuestion)],
            BackgroundJobOptions.Create(card, BackgroundAnswerTokens),
            cancellationToken
        );
        var elapsed = (long)time.GetElapsedTime(started).TotalMilliseconds;

        List<string> warnings = [];
        if (card.CallsTools && !calledTool)
        {
            warnings.Add(
                "The model did not call a tool when asked to. Check that the model and its server support tool calls."
            );
        }

        if (await GetsCameraImagesAsync(provider, cancellationToken))
        {
            try
            {
                await client.GetResponseAsync(
                    ImageAnalyzer.CreateRequest(TestImage, PlainQuestion),
                    BackgroundJobOptions.Create(card, BackgroundAnswerTokens),
                    cancellationToken
                );
            }
            catch (ProviderException e)
            {
                // A model that reads only text is still good for the chat.
                warnings.Add($"The test with an image for the cameras failed. {e.Message}");
            }
        }

        if ((await provider.FindListingAsync(cancellationToken))?.RetiresAt is { } retirement)
        {
            warnings.Add($"The provider retires {card.Id} on {Timestamps.FormatDate(retirement)}.");
        }

        if (provider.ReportedContextTokens is { } reported && reported < card.ContextTokens)
        {
            warnings.Add($"The server reports a context of only {reported} tokens, not {card.ContextTokens}.");
        }

        return new(provider.Name, card.Id, elapsed, warnings);

        // Returns whether the model called a tool.
        async Task<bool> SendAsync()
        {
            var response = await client.GetResponseAsync(systemPrompt.ApplyTo(history), options, cancellationToken);
            history.AddRange(response.Messages);
            List<AIContent> results =
            [
                .. response
                    .Messages.SelectMany(message => message.Contents)
                    .OfType<FunctionCallContent>()
                    .Select(call => new FunctionResultContent(call.CallId, ToolResult)),
            ];
            if (results.Count > 0)
            {
                history.Add(new(ChatRole.Tool, results));
            }

            return results.Count > 0;
        }
    }

    private async Task<bool> GetsCameraImagesAsync(ModelProvider provider, CancellationToken cancellationToken)
    {
        if (await frigate.FindAsync("", cancellationToken) is null)
        {
            return false;
        }

        var rules = await cameraRules.GetAsync(cancellationToken);
        var isChosen = rules.Model is null || rules.Model.Equals(provider.Name, StringComparison.OrdinalIgnoreCase);
        return isChosen && (provider.IsOnLocalNetwork || rules.Cloud.Count > 0);
    }
}
