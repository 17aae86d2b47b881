using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

internal static class GuestViewExtensions
{
    /// <summary>Returns the guest's type as the Proxmox client takes it.</summary>
    public static ApiGuestType GetApiType(this GuestView guest) =>
        guest.Type is GuestType.Vm ? ApiGuestType.Qemu : ApiGuestType.Lxc;
}
