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
                _ => ("", "", ""),
            };
            if (
                property.Length > 0
                && Array.Find(value.Split(','), part => part.StartsWith(property, StringComparison.Ordinal)) is { } used
            )
            {
                permissions.Require(parent + used[property.Length..], privilege);
            }
        }
    }
}
