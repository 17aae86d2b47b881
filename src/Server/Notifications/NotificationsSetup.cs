using Jarvis.Server.Notifications.Channels;
using Jarvis.Server.Persistence;

namespace Jarvis.Server.Notifications;

/// <summary>Tells people what happened, where they are.</summary>
internal static class NotificationsSetup
{
    public static IHostApplicationBuilder AddNotifications(this IHostApplicationBuilder builder)
    {
        builder.AddSchema("notifications", ChannelStore.Tables, Outbox.Tables).AddSchema("reminders", Reminders.Tables);
        foreach (
            var channel in typeof(Channel)
                .Assembly.GetTypes()
                .Where(t => !t.IsAbstract && t.IsAssignableTo(typeof(Channel)))
        )
        {
            builder.Services.AddSingleton(typeof(Channel), channel);
        }

        builder
            .Services.AddSingleton<ChannelHttp>()
            .AddSingleton<ChannelSecrets>()
            .AddSingleton<PushKeys>()
            .AddSingleton<ChannelStore>()
            .AddSingleton<Outbox>()
            .AddSingleton<Sender>()
            .AddSingleton<Heartbeat>()
            .AddSingleton<Reminders>()
            .AddSingleton<NotificationDesk>();
        builder
            .Services.AddSingleton<Bulletin>()
            .AddSingleton<Announcer>()
            .AddHostedService(s => s.GetRequiredService<Announcer>())
            .AddHostedService<Dispatcher>()
            .AddHostedService<Timetable>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, NotificationsJson.Default)
        );
        return builder;
    }
}
