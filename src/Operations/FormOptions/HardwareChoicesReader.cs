using Jarvis.Operations.Guests;
using Jarvis.Proxmox;

namespace Jarvis.Operations.FormOptions;

/// <summary>The CPU types and resource mappings for a VM on a node.</summary>
public sealed record HardwareChoices(IReadOnlyList<string> CpuTypes, IReadOnlyList<MappingOption> Mappings);

/// <summary>A resource mapping of the type <c>usb</c> or <c>pci</c>. It is available if it has a device on the node.</summary>
public sealed record MappingOption(string Name, string Type, string? Description, bool Available);

/// <summary>Collects the choices for a VM's hardware.</summary>
internal static class HardwareChoicesReader
{
    public static async Task<HardwareChoices> ReadAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        var usb = ListAsync(PassthroughType.Usb, "usb");
        var pci = ListAsync(PassthroughType.Pci, "pci");
        var models = await client.GetCpuModelsAsync(node, cancellationToken);
        return new(
            [.. models.Select(model => model.Name).Order(StringComparer.OrdinalIgnoreCase)],
            [.. await usb, .. await pci]
        );

        async Task<IEnumerable<MappingOption>> ListAsync(PassthroughType type, string name) =>
            (await PassthroughChanges.ReadMappingsAsync(client, type, cancellationToken))
                .OrderBy(mapping => mapping.Id, StringComparer.Ordinal)
                .Select(m => new MappingOption(m.Id, name, m.Description, PassthroughChanges.IsOnNode(m, node)));
    }
}
