namespace Jarvis.Platform.Events;

/// <summary>The server methods of <c>/hubs/events</c> (JSON).</summary>
public interface IEventsHub
{
    /// <summary>
    /// Returns up to 1,000 events stored after <paramref name="eventId"/>, oldest first, and whether there are more.
    /// </summary>
    Task<MissedEvents> Since(long eventId);
}

/// <summary>The client methods of <c>/hubs/events</c>.</summary>
public interface IEventsHubClient
{
    Task Happened(EventView happened);

    Task Failed(string code, string message, string traceId);
}

public sealed record MissedEvents(IReadOnlyList<EventView> Events, bool More);
