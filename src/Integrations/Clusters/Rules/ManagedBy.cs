using System.Collections.Frozen;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the tags that mark a guest as managed by code, such as <c>terraform</c> or <c>managed-by-ansible</c>.</summary>
internal static class ManagedBy
{
    private const string TagPrefix = "managed-by-";

    private static readonly FrozenSet<string> Products = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "Ansible",
        "Crossplane",
        "OpenTofu",
        "Pulumi",
        "Terraform"
    );

    /// <summary>Returns a text such as "Terraform and Ansible", or null if the guest has no such tag.</summary>
    public static string? Find(GuestView guest)
    {
        var products = guest.Tags.Select(FindProduct).OfType<string>().Distinct(StringComparer.Ordinal).ToList();
        return products.Count == 0 ? null : string.Join(" and ", products);
    }

    private static string? FindProduct(string tag)
    {
        var name = tag.StartsWith(TagPrefix, StringComparison.OrdinalIgnoreCase) ? tag[TagPrefix.Length..] : tag;
        return Products.TryGetValue(name, out var product) ? product : null;
    }
}
