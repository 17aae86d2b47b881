using System.Text;

namespace Jarvis.Proxmox;

/// <summary>A path below <c>/api2/json</c> and its template. Statistics are grouped by template.</summary>
internal readonly record struct ApiPath(string Template, string Value)
{
    /// <summary>Fills the template's <c>{…}</c> placeholders in order, each with one percent-encoded segment.</summary>
    public static ApiPath Create(string template, params ReadOnlySpan<string> segments)
    {
        if (segments.IsEmpty)
        {
            return new ApiPath(template, template);
        }

        var path = new StringBuilder();
        var next = 0;
        for (var index = 0; index < template.Length; index++)
        {
            if (template[index] != '{')
            {
                path.Append(template[index]);
                continue;
            }

            var segment = segments[next++];
            if (string.IsNullOrWhiteSpace(segment) || segment is "." or "..")
            {
                throw new ArgumentException(
                    $"'{segment}' is not a valid path segment in {template}.",
                    nameof(segments)
                );
            }

            path.Append(Uri.EscapeDataString(segment));
            index = template.IndexOf('}', index);
        }

        return new ApiPath(template, path.ToString());
    }

    public ApiPath WithQuery(Form query) => query.IsEmpty ? this : this with { Value = $"{Value}?{query}" };

    public ProxmoxRequest ToRequest() => new(Template, Value.Split('?')[0]);

    public bool IsNodePath => Template.StartsWith("/nodes/", StringComparison.Ordinal);

    /// <summary>Whether reading this path is a large download, or waits for storages or disks, which may be remote or asleep.</summary>
    public bool IsSlowRead =>
        Template
            is "/nodes/{node}/storage"
                or "/nodes/{node}/storage/{storage}/status"
                or "/nodes/{node}/storage/{storage}/content"
                or "/nodes/{node}/storage/{storage}/file-restore/list"
                or "/nodes/{node}/disks/list"
                or "/nodes/{node}/disks/smart"
                or "/pve-docs/api-viewer/apidoc.js";

    /// <summary>A period can be very large, and is hardly ever requested twice.</summary>
    public bool IsJournalPeriod =>
        Template is "/nodes/{node}/journal" && Value.Contains("until=", StringComparison.Ordinal);

    public bool IsGuestStatus =>
        Template is "/nodes/{node}/qemu/{vmid}/status/current" or "/nodes/{node}/lxc/{vmid}/status/current";

    public bool ReturnsSecrets =>
        Template.StartsWith("/access/", StringComparison.Ordinal)
        || Template.EndsWith("proxy", StringComparison.Ordinal);
}
