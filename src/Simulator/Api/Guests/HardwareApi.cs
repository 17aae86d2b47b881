using System.Text.Json;
using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Api.Guests;

/// <summary>Lists the CPU types and resource mappings that a VM can use.</summary>
internal static class HardwareApi
{
    private static readonly (string Name, string Vendor, int Since)[] Models =
    [
        ("kvm64", "default", 7),
        ("qemu64", "default", 7),
        ("host", "default", 7),
        ("max", "default", 7),
        ("x86-64-v2", "default", 8),
        ("x86-64-v2-AES", "default", 8),
        ("x86-64-v3", "default", 8),
        ("x86-64-v4", "default", 8),
        ("Haswell", "GenuineIntel", 7),
        ("Skylake-Server", "GenuineIntel", 7),
        ("EPYC-Rome", "AuthenticAMD", 7),
    ];

    public static void CpuModels(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(Models.Where(model => model.Since <= call.MajorVersion), model =>
        {
            json.WriteString("name"u8, model.Name);
            json.WriteString("vendor"u8, model.Vendor);
            json.WriteFlag("custom"u8, false);
        });

    public static void PciMappings(ApiCall call, Utf8JsonWriter json) => WriteMappings(call, "pci", json);

    public static void UsbMappings(ApiCall call, Utf8JsonWriter json) => WriteMappings(call, "usb", json);

    private static void WriteMappings(ApiCall call, string type, Utf8JsonWriter json)
    {
        var privileges = Privileges.From("Mapping.Audit", "Mapping.Modify", "Mapping.Use");
        var visible = call.Cluster.Mappings.Where(mapping =>
            mapping.Type == type && call.Permissions.HasAny($"/mapping/{type}/{mapping.Id}", privileges)
        );
        json.WriteObjectArray(visible, mapping =>
        {
            var path = type == "pci" ? ",path=0000:01:00.0" : "";
            json.WriteString("id"u8, mapping.Id);
            json.WriteOptionalString("description"u8, mapping.Description);
            json.WriteStringArray("map"u8, mapping.Nodes.Select(node => $"id={mapping.Device},node={node}{path}"));
        });
    }
}
