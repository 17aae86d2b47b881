namespace Jarvis.Integrations.Clusters;

/// <summary>A group of Proxmox settings that an administrator can let Jarvis change. The names are stored.</summary>
internal enum SettingFamily
{
    GuestOptions,
    Pools,
    Mappings,
    Storages,
    Firewalls,
    Jobs,
}
