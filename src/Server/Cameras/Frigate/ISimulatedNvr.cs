namespace Jarvis.Server.Cameras.Frigate;

/// <summary>Provides the demo's simulated Frigate.</summary>
internal interface ISimulatedNvr
{
    /// <summary>Returns the address, or null if the demo is not running.</summary>
    Task<Uri?> FindAsync(CancellationToken cancellationToken);
}
