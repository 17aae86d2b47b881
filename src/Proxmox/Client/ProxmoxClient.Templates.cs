namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Converts a stopped guest to a template, which cannot be undone. Returns null if its task is not found.</summary>
    public async Task<Upid?> ConvertToTemplateAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        var path = GuestPath("/template", node, type, vmid);
        if (await StartOptionalTaskAsync(HttpMethod.Post, path, new Form(), cancellationToken) is { } upid)
        {
            return upid;
        }

        // Proxmox starts a task for a container too, but does not return its ID.
        var filter = new TaskFilter
        {
            VmId = vmid,
            Type = type == ApiGuestType.Qemu ? "qmtemplate" : "vztemplate",
            IncludeRunning = true,
            Limit = 1,
        };
        try
        {
            var tasks = await GetNodeTasksNowAsync(node, filter, cancellationToken);
            return tasks is [var task, ..] && Upid.TryParse(task.Upid, out var found) ? found : null;
        }
        catch (ProxmoxException failure)
        {
            throw ToOutcomeUnknown(failure);
        }
    }
}
