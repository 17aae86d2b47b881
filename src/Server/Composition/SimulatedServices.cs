using Jarvis.Server.Demo;
using Jarvis.Server.Monitoring.ServiceChecks.Probes;

namespace Jarvis.Server.Composition;

/// <summary>Connects service checks to the demo's simulator.</summary>
internal sealed class SimulatedServices(DemoSimulator simulator) : ISimulatedServices
{
    public bool? AreUp(string cluster, int vmid) =>
        cluster == DemoSimulator.Key && simulator.IsRunning ? simulator.AreServicesUp(vmid) : null;
}
