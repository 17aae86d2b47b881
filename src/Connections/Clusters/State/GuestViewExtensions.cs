namespace Jarvis.Server.Clusters.State;

internal static class GuestViewExtensions
{
    /// <summary>Returns the guest's type as the Proxmox client takes it.</summary>
    public static Jarvis.Proxmox.ApiGuestType GetApiType(this GuestView guest) =>
        guest.Type is GuestType.Vm ? Jarvis.Proxmox.ApiGuestType.Qemu : Jarvis.Proxmox.ApiGuestType.Lxc;
}
