using Jarvis.Platform.Demo;

namespace Jarvis.Monitoring.Problems;

/// <summary>Connects service checks to the demo's simulator.</summary>
internal sealed class SimulatedServices(DemoSimulator simulator) : ISimulatedServices
{
    public bool? AreUp(string cluster, int vmid) => simulator.Simulates(cluster) ? simulator.AreServicesUp(vmid) : null;
}
