using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Search;
using Microsoft.Extensions.AI;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Assistant.Chat;

/// <summary>Prepares the agent loop's input: the system prompt, the tools and a history that fits the model.</summary>
internal sealed class AgentTurnFactory(
    ConversationSummarizer summarizer,
    SystemPromptBuilder prompt,
    ToolDeclarations declarations,
    CapabilityFilter capabilities,
    ToolCallResolver callResolver,
    FileHistoryFilter files
)
{
    public async Task<AgentTurn> CreateAsync(
        ChatTurn chat,
        AnswerBuilder answerBuilder,
        CancellationToken cancellationToken
    )
    {
        // A continuation starts in the background, where no request has set the scope.
        using var scope = AmbientScope.Enter(chat.Caller.Access);
        var summary = await summarizer.GetSummaryAsync(
            chat.Providers,
            chat.SummaryProvider,
            chat.Memory,
            chat.Stored,
            chat.History,
            chat.ConversationId,
            cancellationToken
        );
        var summaryText = summary?.Text;
        if (summaryText is not null && chat.Turn.Tainted)
        {
            summaryText = chat.Turn.Wrap("the summary of this conversation", summaryText);
        }

        // Built once for all rounds of the answer, so that providers can cache the prompt.
        var missing = MissingIntegrations.Read(capabilities);
        var systemPrompt = BuildPrompt(chat, summaryText, missing);
        var summarizedCount = summary?.MessageCount ?? 0;
        var hasEarlierFiles = files.HasEarlierFiles(chat.Stored);
        var promptWithoutFiles =
            summary is not null && files.MayQuoteFiles([.. chat.History.Take(summarizedCount)], hasEarlierFiles)
                ? BuildPrompt(chat, FileHistoryFilter.Placeholder, missing)
                : systemPrompt;
        return new()
        {
            Caller = chat.Caller,
            Turn = chat.Turn,
            Candidates = chat.Providers.Candidates,
            Reasons = chat.Providers.Reasons,
            ProviderErrors = chat.Providers.Errors,
            GetTools = candidate => declarations.GetForModel(candidate.Card, missing),
            ResolveCall = callResolver.Resolve,
            History = chat.History,
            IsOrdered = StatedOrder.IsIn(chat.Message),
            SingleResponse = chat.SingleResponse,
            OnWriteStarted = answerBuilder.SetActiveWrite,
            WithholdFiles = (candidate, messages) =>
                files.LacksConsent(candidate, chat.ConversationId)
                    ? files.Withhold(messages, hasEarlierFiles)
                    : messages,
            BuildMessages = (candidate, messages) =>
                BuildMessages(
                    candidate,
                    messages,
                    files.LacksConsent(candidate, chat.ConversationId) ? promptWithoutFiles : systemPrompt,
                    missing,
                    summarizedCount
                ),
        };
    }

    private SystemPromptParts BuildPrompt(ChatTurn chat, string? summaryText, MissingIntegrations missing)
    {
        var systemPrompt = prompt.Build(chat.Memory, summaryText);
        foreach (var section in new[] { missing.Describe(), chat.PageDescription, chat.ModelHint }.OfType<string>())
        {
            systemPrompt = systemPrompt with { CurrentState = $"{systemPrompt.CurrentState}\n\n{section}" };
        }

        if (chat.TimeZone is { } zone)
        {
            systemPrompt = systemPrompt with
            {
                CurrentState =
                    $"{systemPrompt.CurrentState}\n\nThe user's time zone is {zone}. Use it in answers and for Jarvis's schedules. "
                    + "Backup and replication jobs of Proxmox run in the nodes' time zone, which can differ.",
            };
        }

        if (chat.Turn.Channel is "voice")
        {
            systemPrompt = systemPrompt with
            {
                CurrentState = $"{systemPrompt.CurrentState}\n\n{SystemPromptBuilder.VoiceInstructions}",
            };
        }

        if (ChatChannels.IsMessenger(chat.Turn.Channel))
        {
            systemPrompt = systemPrompt with
            {
                CurrentState = $"{systemPrompt.CurrentState}\n\n{SystemPromptBuilder.MessengerInstructions}",
            };
        }

        return systemPrompt;
    }

    private IReadOnlyList<ChatMessage> BuildMessages(
        ProviderCandidate candidate,
        IReadOnlyList<ChatMessage> messages,
        SystemPromptParts systemPrompt,
        MissingIntegrations missing,
        int summarizedCount
    ) =>
        candidate.Card is { } card
            ? systemPrompt.ApplyTo(
                ContextBudget.Fit(
                    [.. messages.Skip(summarizedCount)],
                    card,
                    ContextBudget.GetHistoryTokens(card, systemPrompt, declarations.GetForModel(card, missing))
                )
            )
            : messages;
}
