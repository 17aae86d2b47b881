using Jarvis.Server.Notifications.Channels;
using Jarvis.Server.Notifications.Outbox;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Hosting;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Notifications;

/// <summary>Registers the notification channels and services.</summary>
internal static class NotificationsSetup
{
    public static IHostApplicationBuilder AddNotifications(this IHostApplicationBuilder builder)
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
            .AddSingleton<ChannelStore>()
            .AddSingleton<NotificationOutbox>()
            .AddSingleton<ChannelSender>()
            .AddSingleton<Heartbeat>()
            .AddSingleton<SimulatedSources>()
            .AddAccountData<ReminderStore>()
            .AddSingleton<WeeklyReportMailer>()
            .AddSingleton<NotificationConfigService>();
        builder
            .Services.AddSingleton<MessagePublisher>()
            .AddWorker<NotificationEventConsumer>()
            .AddWorker<OutboxDispatcher>()
            .AddWorker<NotificationScheduler>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, NotificationsJson.Default)
        );
        return builder;
    }
}
