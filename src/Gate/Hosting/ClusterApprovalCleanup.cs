using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Withdraws the approval requests of a removed cluster.</summary>
internal sealed class ClusterApprovalCleanup(IServiceProvider services) : IClusterData
{
    public string Description => "Open approval requests";

    public bool IsDeletedOnAdd => true;

    public Task OnDeletedAsync(string key)
    {
        // Resolved late, because the gate's tools depend on the services that remove clusters.
        services.GetRequiredService<SafetyKernel>().Approvals.WithdrawForCluster(key);
        return Task.CompletedTask;
    }
}
