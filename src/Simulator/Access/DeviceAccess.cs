namespace Jarvis.Simulator.Access;

/// <summary>Since version 8, creating, cloning or restoring a guest needs privileges on its bridges and mapped devices.</summary>
internal static class DeviceAccess
{
    public static void Require(
        AccessControl access,
        EffectivePermissions permissions,
        IEnumerable<KeyValuePair<string, string>> config
    )
    {
        if (access.MajorVersion < 8)
        {
            return;
        }

        foreach (var (key, value) in config)
        {
            var (property, parent, privilege) = key.TrimEnd('0', '1', '2', '3', '4', '5', '6', '7', '8', '9') switch
            {
                "net" => ("bridge=", "/sdn/zones/localnetwork/", "SDN.Use"),
                "hostpci" => ("mapping=", "/mapping/pci/", "Mapping.Use"),
                "usb" => ("mapping=", "/mapping/usb/", "Mapping.Use"),
                "virtiofs" => ("dirid=", "/mapping/dir/", "Mapping.Use"),
                "rng" when value.Contains("/dev/hwrng", StringComparison.Ordinal) => (
                    "source=/dev/",
                    "/mapping/",
                    "Mapping.Use"
                ),
                _ => ("", "", ""),
            };

            // The name of the first property of these devices is optional.
            var parts = value.Split(',');
            if (property is "dirid=" or "source=/dev/" && !parts[0].Contains('=', StringComparison.Ordinal))
            {
                parts[0] = $"{property.Split('=')[0]}={parts[0]}";
            }

            if (
                property.Length > 0
                && Array.Find(parts, part => part.StartsWith(property, StringComparison.Ordinal)) is { } used
            )
            {
                permissions.Require(parent + used[property.Length..], privilege);
            }
        }
    }
}
