using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Registers the assistant's services and endpoints.</summary>
internal static class AssistantSetup
{
    public static IHostApplicationBuilder AddAssistant(this IHostApplicationBuilder builder)
    {
        builder.Services.AddPersonalTable("DELETE FROM chats WHERE person = @userName");
        builder
            .Services.AddSingleton<ConversationStore>()
            .AddSingleton<AgentLoop>()
            .AddSingleton<FileHistoryFilter>()
            .AddSingleton<LocalTools>()
            .AddSingleton<IChatToolDirectory, ChatToolDirectory>()
            .AddSingleton<JobCombiner>()
            .AddSingleton<JobOutcomeReader>()
            .AddSingleton<OutcomeDescriber>()
            .AddSingleton<ChatOrchestrator>()
            .AddSingleton<ChatMessageInterpreter>()
            .AddSingleton<CapabilityMatcher>()
            .AddSingleton<QuestionResolver>()
            .AddSingleton<GuestUpdateOfferCheck>()
            .AddSingleton<DialogueContextStore>()
            .AddSingleton<GateTurnFactory>()
            .AddSingleton<HomeDeviceDirectory>()
            .AddSingleton<AgentTurnFactory>()
            .AddSingleton<ChatTurnRunner>()
            .AddSingleton<ChatRecorder>()
            .AddSingleton<ChatAnnouncer>()
            .AddSingleton<ConversationReader>()
            .AddSingleton<ChatContinuationService>()
            .AddSingleton<ChatRequestHandler>()
            .AddSingleton<ProviderSelector>()
            .AddSingleton<SystemPromptBuilder>()
            .AddSingleton<ToolDeclarations>()
            .AddSingleton<SmallToolProfile>()
            .AddSingleton<ToolCallResolver>()
            .AddSingleton<MemoryPromptBuilder>()
            .AddSingleton<ActionHistoryRecorder>()
            .AddSingleton<LastActionFinder>()
            .AddSingleton<ChatApprovalService>()
            .AddSingleton<IIntentSource, AppIntentSource>()
            .AddSingleton<AppMentionFinder>()
            .AddSingleton<PurposeMatcher>()
            .AddSingleton<BuiltInIntentResolver>()
            .AddSingleton(new CommonWords(new(Vocabulary.GetKnownWords)))
            .AddSingleton<ImageAnalyzer>();
        builder
            .Services.AddAccountData<ChatRunRegistry>()
            .AddHostedService(s => s.GetRequiredService<ChatRunRegistry>())
            .AddWorker<MemoryExtractionWorker>()
            .AddWorker<IncidentMemoryWorker>();
        builder.Services.AddWorker<ChatOutcomeReporter>();
        builder
            .Services.AddSingleton<ActiveRequests>()
            .AddSingleton<ActionWaits>()
            .AddSingleton<BackgroundActionService>()
            .AddHostedService(s => s.GetRequiredService<BackgroundActionService>())
            .AddWorker<InterruptedRequestReporter>();
        builder.Services.AddWorker<ConversationSummarizer>();
        builder.Services.AddSingleton<ModelConfigService>().AddSingleton<ModelEditor>().AddSingleton<ModelTester>();
        builder.Services.AddWorker<FileConsentCleanupWorker>();
        return builder.AddStandingRequests();
    }

    public static void MapAssistant(this WebApplication app)
    {
        app.MapChatApi();
        app.MapModels();
        app.MapStandingRequests();
    }
}
