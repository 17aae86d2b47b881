using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

/// <summary>Retention of the event log.</summary>
public sealed class EventsOptions
{
    /// <summary>Retention of events, in whole days.</summary>
    [Range(1, 3650, ErrorMessage = "Events:KeepDays must be 1 to 3650.")]
    public int KeepDays { get; set; } = 90;

    /// <summary>
    /// Retention of the text of events that name a person seen by a camera or arriving home, in whole days. After that,
    /// the event remains without its text.
    /// </summary>
    [Range(1, 3650, ErrorMessage = "Events:KeepNamesDays must be 1 to 3650.")]
    public int KeepNamesDays { get; set; } = 30;

    /// <summary>
    /// The event types that contain personal data about people at home. Features add their own types.
    /// </summary>
    internal HashSet<string> PersonalEventTypes { get; } = new(StringComparer.Ordinal);
}

public static class EventsSetup
{
    /// <summary>Registers the event log. It opens in the background and accepts events immediately.</summary>
    public static IHostApplicationBuilder AddEvents(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<EventsOptions>()
            .Bind(builder.Configuration.GetSection("Events"))
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddSingleton(services =>
            services.GetRequiredService<Microsoft.Extensions.Options.IOptions<EventsOptions>>().Value
        );
        builder.Services.AddSingleton(
            new SchemaTarget(DataFiles.Events, EventSchema.Schema.Owner, EventSchema.Schema.Steps.Count)
        );
        builder.Services.AddSingleton<EventMeters>().AddSingleton<EventLog>();
        builder.Services.AddHostedService(services => services.GetRequiredService<EventLog>());
        builder.Services.AddHealthChecks().AddCheck<EventLogHealthCheck>("events");
        return builder;
    }
}
