using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Core;

/// <summary>A guest whose data is described or deleted. It may no longer exist in Proxmox.</summary>
internal sealed record GuestKey(string Cluster, int Vmid, string Name)
{
    public const string UnknownName = "guest";

    /// <summary>Whether another guest has the VMID already.</summary>
    public bool IsReplaced { get; init; }
}

/// <summary>A row in the plan of a deletion, such as "Service check “Web UI”" and "deleted".</summary>
internal sealed record GuestDataItem(string Label, string Outcome = "deleted");

/// <summary>A setting that names a guest by its VMID. <c>CreatedAt</c> is set for those that a revocation ends.</summary>
internal sealed record GuestMention(int Vmid, DateTimeOffset? CreatedAt = null);

/// <summary>Data that is deleted with its guest, so that a later guest with the same VMID does not inherit it.</summary>
internal interface IGuestData
{
    /// <summary>Lists what users have configured for the guest. Internal state is left out.</summary>
    Task<IReadOnlyList<GuestDataItem>> DescribeAsync(GuestKey guest, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<GuestDataItem>>([]);

    /// <summary>Lists the settings that nothing but the VMID ties to a guest.</summary>
    Task<IEnumerable<GuestMention>> ListSettingsAsync(string cluster, CancellationToken cancellationToken) =>
        Task.FromResult<IEnumerable<GuestMention>>([]);

    /// <summary>Ends what would harm a guest that may be another one, such as access to it. Deletes nothing else.</summary>
    Task RevokeAsync(GuestKey guest, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Runs once the guest is gone, without a scope. Can run twice.</summary>
    Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken);
}

internal static class GuestDataSetup
{
    /// <summary>Registers a singleton that deletes its own data when a guest is deleted or replaced.</summary>
    public static IServiceCollection AddGuestData<TService>(this IServiceCollection services)
        where TService : class, IGuestData
    {
        services.TryAddSingleton<TService>();
        return services.AddSingleton<IGuestData>(provider => provider.GetRequiredService<TService>());
    }
}
