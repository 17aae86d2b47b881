using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Messaging;

/// <summary>Registers the two-way chat with linked users.</summary>
internal static class MessagingSetup
{
    public static IHostApplicationBuilder AddMessaging(this IHostApplicationBuilder builder)
    {
        TelegramMessenger.AddHttpClients(builder.Services);
        builder
            .Services.AddSingleton<IMessenger, TelegramMessenger>()
            .AddConnections(MessengerSettings.Kind)
            .AddSingleton<MessengerConnection>()
            .AddSingleton<MessengerSettingsEditor>()
            .AddSingleton<OutputSignal>()
            .AddSingleton<HandledUpdateStore>()
            .AddSingleton<UpdateDispatcher>()
            .AddAccountData<MessengerLinkStore>()
            .AddSingleton<LinkService>()
            .AddSingleton<IFactorResetHandler>(services => services.GetRequiredService<LinkService>())
            .AddSingleton<MessageHandler>()
            .AddSingleton<ConversationRelay>()
            .AddSingleton<MetricChartFactory>()
            .AddSingleton<PromptStore>()
            .AddPersonalTable("DELETE FROM messenger_prompts WHERE user_name = @userName")
            .AddSingleton<IPlanDelivery>(services => services.GetRequiredService<PromptStore>())
            .AddSingleton<ButtonSelector>()
            .AddSingleton<PromptSender>()
            .AddSingleton<PromptRefresher>()
            .AddSingleton<PressHandler>()
            .AddSingleton<IMessageButtonSource, NotificationButtonSource>()
            .AddSingleton<IRecipientPolicy, LinkedChatPolicy>()
            .AddWorker<MessengerPoller>()
            .AddWorker<MessengerOutputWorker>();
        return builder;
    }
}
