namespace Jarvis.Monitoring.Problems;

/// <summary>Decides whether the autonomy level silences a new alert.</summary>
internal interface IAlertSilencePolicy
{
    /// <summary>Returns the end of the silence, or null if the alert is not silenced.</summary>
    Task<DateTimeOffset?> GetSilencedUntilAsync(Alert alert, CancellationToken cancellationToken);
}
