using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Restarts one of the services that Proxmox's API controls, on a node without SSH.</summary>
internal sealed class ApiServiceRestarter(TargetResolver resolver, ProxmoxTaskRunner tasks)
{
    private const string Suffix = ".service";
    private const string Privilege = "Sys.Modify";

    /// <summary>Returns null if the API does not list the service.</summary>
    /// <exception cref="WrongStateException">The API token may not restart it.</exception>
    public async Task<ServiceReport?> FindAsync(
        LiveCluster cluster,
        string node,
        ServiceUnit service,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        var rows = await client.GetServicesAsync(node, cancellationToken);
        if (!rows.Any(row => $"{row.Service}{Suffix}" == service.Value && row.UnitState is not "not-found"))
        {
            return null;
        }

        var path = $"/nodes/{node}";
        if (!PermissionEvaluator.HasPrivilege(await client.GetPermissionsAsync(cancellationToken), path, Privilege))
        {
            var denial = PermissionDenial.ForPrivileges(resolver.GetTokenId(cluster), path, [Privilege]);
            throw new WrongStateException(denial.Message).WithFixCommands(denial.Commands);
        }

        return await ReadAsync(cluster, node, service, cancellationToken);
    }

    public async Task<ServiceReport> RestartAsync(
        LiveCluster cluster,
        string node,
        ServiceUnit service,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        var name = service.Value[..^Suffix.Length];
        await tasks.RunAsync(
            cluster,
            client,
            $"Restart {name} on {node}",
            async token => await client.ControlServiceAsync(node, name, NodeServiceAction.Restart, token),
            run,
            cancellationToken
        );
        var after = new ServiceReport(cluster.Key, node, service.Value, "unknown", "unknown");
        await run.VerifyAsync(async token =>
        {
            after = await ReadAsync(cluster, node, service, token);
            return Verification.FromRead(after.ActiveState is "active", $"{service} on {node} is {after.ActiveState}");
        });
        return after;
    }

    private async Task<ServiceReport> ReadAsync(
        LiveCluster cluster,
        string node,
        ServiceUnit service,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        client.Forget();
        var row = await client.GetServiceAsync(node, service.Value[..^Suffix.Length], cancellationToken);
        var state = row.ActiveState ?? (row.State is "running" ? "active" : row.State);
        return new(cluster.Key, node, service.Value, state ?? "unknown", row.UnitState ?? "unknown");
    }
}
