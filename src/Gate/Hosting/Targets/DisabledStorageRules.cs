using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Keeps the protection of a storage that is disabled. The cluster state lacks it, so it is no target of the call.</summary>
internal sealed class DisabledStorageRules(ProtectionReader protection) : ISettingRules
{
    public Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var storages = SettingChanger.ListTargets(edit.Call, edit.Cluster.Key).Where(t => t.Query.Kind is Kind.Storage);
        var reason = storages
            .Where(target =>
                !edit.Cluster.Current.View.Storages.Any(row => row.Name == target.Query.Text && !row.Missing)
            )
            .Select(target => protection.FindForStorage(edit.Cluster, target.Query.Text))
            .FirstOrDefault(text => text is not null);
        return reason is null ? Task.CompletedTask : throw edit.Forbid(reason);
    }
}
