using Jarvis.Server.Cameras.Frigate;
using Jarvis.Server.Demo;

namespace Jarvis.Server.Composition;

/// <summary>Connects the cameras to the demo's simulated Frigate.</summary>
internal sealed class SimulatedNvr(DemoNvr nvr) : ISimulatedNvr
{
    public Task<Uri?> FindAsync(CancellationToken cancellationToken) => nvr.GetAddressAsync(cancellationToken);
}
