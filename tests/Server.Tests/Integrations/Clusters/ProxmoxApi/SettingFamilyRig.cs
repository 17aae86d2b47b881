using Jarvis.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

internal static class SettingFamilyRig
{
    /// <summary>Turns on every family of settings in every cluster of the rig.</summary>
    public static async Task EnableSettingFamiliesAsync(this ClusterRig rig)
    {
        var families = rig.Server.Services.GetRequiredService<SettingFamilies>();
        foreach (var cluster in rig.Clusters.All)
        {
            foreach (var family in Enum.GetValues<SettingFamily>())
            {
                await families.SaveAsync(cluster.Key, family, isEnabled: true, TestContext.Current.CancellationToken);
            }
        }
    }
}
