using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>Registers the notification channels and services.</summary>
internal static class NotificationsSetup
{
    /// <summary>Registers only the channels and the outbox. The caller decides what is queued.</summary>
    public static IHostApplicationBuilder AddDelivery(this IHostApplicationBuilder builder)
    {
        foreach (var channel in ServerTypes.GetSubclasses<NotificationChannel>())
        {
            builder.Services.AddSingleton(typeof(NotificationChannel), channel);
        }

        ChannelHttpClient.AddHttpClient(builder.Services);
        builder
            .Services.AddSingleton<ChannelHttpClient>()
            .AddSingleton<ChannelSecrets>()
            .AddSingleton<PushKeys>()
            .AddConnections(ChannelStore.Kind, (services, channel) =>
                ChannelStore.ListSecretFields(services.GetServices<NotificationChannel>(), channel)
            )
            .AddDocuments(ChannelStore.StatusKind)
            .AddDocuments(NotificationSettingsDocument.Kind)
            .AddSingleton<ChannelStore>()
            .AddSingleton<NotificationOutbox>()
            .AddSingleton<DeliveryHealth>()
            .AddSingleton<ChannelSender>()
            .AddSingleton<SimulatedSources>()
            .AddSingleton<NotificationEventConsumer>()
            .AddWorker<OutboxDispatcher>();
        return builder;
    }

    public static IHostApplicationBuilder AddNotifications(this IHostApplicationBuilder builder)
    {
        builder.AddDelivery();
        builder
            .Services.AddSingleton<Heartbeat>()
            .AddSingleton<PersonalMessagePublisher>()
            .AddSingleton<ChannelEditor>()
            .AddSingleton<NotificationConfigService>();
        builder
            .Services.AddSingleton<MessagePublisher>()
            .AddWorker<NotificationEventConsumer>()
            .AddWorker<NotificationScheduler>();
        return builder;
    }
}
