namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>The acknowledgement and silence of an alert or incident, with the reasons that users gave.</summary>
internal interface IAcknowledgeable
{
    string? AcknowledgedBy { get; }

    string? AcknowledgeReason { get; }

    DateTimeOffset? SilencedUntil { get; }

    /// <summary>Null if the autonomy level set the silence, and in data formats 1 and 2.</summary>
    string? SilencedBy { get; }

    string? SilenceReason { get; }
}
