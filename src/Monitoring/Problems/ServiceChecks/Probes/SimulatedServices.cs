using Jarvis.Server.Demo;

namespace Jarvis.Server.Monitoring.ServiceChecks.Probes;

/// <summary>Connects service checks to the demo's simulator.</summary>
internal sealed class SimulatedServices(DemoSimulator simulator) : ISimulatedServices
{
    public bool? AreUp(string cluster, int vmid) => simulator.Simulates(cluster) ? simulator.AreServicesUp(vmid) : null;
}
