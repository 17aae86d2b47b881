#!/usr/bin/perl -T
# Installed for Jarvis. Gives an unprivileged container a folder or device of this node, or a feature that needs root.
# It reads one JSON request, and trusts none of it:
#   {"key": "mp0", "value": "/tank/media,mp=/media,replicate=0", "vmid": 100, "digest": "..."}
# A request without a value removes the setting. One without a digest is only checked, and needs no VMID.
use strict;
use warnings;
use Cwd qw(realpath);
use Digest::SHA qw(sha1_hex);
use Fcntl qw(O_NOFOLLOW O_RDONLY);
use JSON::PP;
use POSIX ();

my $ALLOW_LIST = '/etc/jarvis-container-access.conf';
my $MAX_REQUEST_BYTES = 4096;

# A comma or equals sign would add an option to Proxmox's property string. pct stores characters outside ASCII in
# another encoding, so Proxmox would mount another path than the one that was checked.
my $PATH = qr{(?:/(?!\.\.?(?:[/,]|\z))[^/,=`\\]+)+(?<! )};
my $TARGET = qr{(?:/(?!\.\.?(?:[/,]|\z))[A-Za-z0-9_.-]+)+};
my $SYSTEM_FOLDER = qr{\A/(?!var/lib/vz/)(?:bin|boot|dev|etc|lib(?:32|64|x32)?|proc|root|run|sbin|sys|tmp|usr|var)(?:/|\z)};
my $GUEST_DATA = qr{\A(?:(?:vm|base)-[0-9]+-disk-|(?:subvol|basevol)-[0-9]+-|vzdump-(?:qemu|lxc)-|\.(?:chunks|zfs)\z)};
# The content types with guests' data: their usual folders, and what is in them. Snippets include hook scripts, which root runs.
my %GUEST_CONTENT = (
    images => [['images'], "guests' disks"],
    rootdir => [['images', 'private'], "guests' disks"],
    backup => [['dump'], 'backups'],
    snippets => [['snippets'], 'hook scripts and cloud-init files'],
);
my $MAX_SUGGESTIONS = 5;
my $SAFE_DEVICE = qr{\A/dev/(?:
    dri/(?:renderD|card)[0-9]+ | kfd | accel/accel[0-9]+ | apex_[0-9]+ | hailo[0-9]+
    | nvidia(?:[0-9]+|ctl|-uvm|-uvm-tools|-modeset|-caps/nvidia-cap[0-9]+)
    | tty(?:USB|ACM)[0-9]+ | video[0-9]+ | dvb/adapter[0-9]+/[a-z]+[0-9]+ | net/tun
)\z}xa;
# These character devices reach the node's memory or disks.
my $FORBIDDEN_DEVICE = qr{\A/dev/(?:k?mem|port|zfs|sg[0-9]+|(?:nvme|ng)[0-9].*|(?:bsg|cpu|mapper)/.*|[a-z]+-control)\z};
my $SAFE_FEATURE = qr{\A(?:nesting|keyctl|fuse)=[01]\z};

%ENV = (PATH => '/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL => 'C.UTF-8');

sub answer {
    print JSON::PP->new->ascii->canonical->encode({@_}), "\n";
    exit 0;
}

sub refuse {
    my ($code, $message) = @_;
    answer(refusal => { code => $code, message => $message });
}

sub read_file {
    my ($path) = @_;
    open(my $file, '<', $path) or return $!{ENOENT} ? '' : die "Cannot read $path: $!\n";
    local $/;
    return <$file> // '';
}

sub list_folder {
    my ($path) = @_;
    opendir(my $folder, $path) or return;
    return readdir $folder;
}

sub is_within {
    my ($path, $folder) = @_;
    return index("$path/", $folder =~ s{/*\z}{/}r) == 0;
}

sub is_only_roots {
    my ($mode, $uid) = (stat $_[0])[2, 4];
    return defined $mode && $uid == 0 && !($mode & 022);
}

sub read_request {
    refuse('invalid', 'This program takes no arguments.') if @ARGV;
    my $length = read(STDIN, my $text, $MAX_REQUEST_BYTES + 1);
    my $request = $length && $length <= $MAX_REQUEST_BYTES && eval { decode_json($text) };
    refuse('invalid', 'The request is not a JSON object.') if ref $request ne 'HASH';
    my %patterns = (
        key => qr{features|(?:mp|dev)(?:0|[1-9][0-9]{0,2})},
        value => qr{[ -~]+},
        vmid => qr{[1-9][0-9]{2,8}},
        digest => qr{[0-9a-f]{40}},
    );
    my %fields;
    for my $name (keys %$request) {
        my $value = $request->{$name};
        refuse('invalid', 'The request has an unknown field.') if !$patterns{$name} || !defined $value || ref $value;
        ($fields{$name}) = $value =~ /\A($patterns{$name})\z/ or refuse('invalid', "The request's $name is invalid.");
    }
    refuse('invalid', 'The request is incomplete.') if !$fields{key} || ($fields{digest} && !$fields{vmid});
    return @fields{qw(key value vmid digest)};
}

# The entries are not resolved, because another account could redirect a link among them.
sub read_allow_list {
    sysopen(my $file, $ALLOW_LIST, O_RDONLY | O_NOFOLLOW) or $!{ENOENT} and return;
    refuse('unsafe-list', "$ALLOW_LIST must be a regular file that only root can edit.")
        if !defined fileno($file) || !-f $file || !is_only_roots($file);
    return map { m{\A\s*(/.*?)\s*\z}a } <$file>;
}

# Returns the settings with their pending changes, the ID mapping, and the text of the settings that are in effect.
sub read_container {
    my ($vmid, $digest) = @_;
    my @default_map = (['u', 0, 100000, 65536], ['g', 0, 100000, 65536]);
    return ({}, \@default_map) if !$vmid;

    my $text = read_file("/etc/pve/lxc/$vmid.conf") or refuse('invalid', "This node has no container $vmid.");
    refuse('changed', "The configuration of container $vmid has changed. Try again.")
        if $digest && $digest ne sha1_hex($text);
    my ($current, @sections) = split /^(?=\[)/m, $text;
    my ($pending) = grep { /\A\[pve:pending\]/i } @sections;
    my %settings = map { /^([a-z][a-z0-9_]*):[ \t]*(.*?)[ \t]*$/mg } $current, $pending // '';
    delete @settings{ split /[,;!\s]+/, $settings{delete} // '' };
    my @map = map { [split] } $current =~ /^lxc\.idmap\s*[:=]\s*([ug] +[0-9]+ +[0-9]+ +[0-9]+)/mg;
    refuse('privileged', "Container $vmid is privileged, or maps one of its IDs to the node's root.")
        if $current !~ /^unprivileged:\s*1\s*$/m || grep { $_->[2] == 0 } @map;
    return (\%settings, @map ? \@map : \@default_map, $current);
}

# Returns the folders that hold guests' disks, backups or hook scripts, and the mount points of ZFS storages. Each maps to its content.
sub list_storage_folders {
    my (%folders, %pools);
    for ("dir: local\n\tpath /var/lib/vz\n", split /^(?=\w)/m, read_file('/etc/pve/storage.cfg')) {
        my ($type, $id) = /\A(\w+):\s*(\S+)/ or next;
        my %options = /^[ \t]+(\S+)[ \t]+(.*?)[ \t]*$/mg;
        $pools{ $options{mountpoint} // "/$options{pool}" } = "the guests' disks of the storage $id" if $type eq 'zfspool';
        my $is_share = $type =~ /\A(?:nfs|cifs|cephfs|glusterfs)\z/;
        my $path = $options{path} // ($is_share ? "/mnt/pve/$id" : next);
        my %moved = ($options{'content-dirs'} // '') =~ /(\w+)=([^,]+)/g;
        my @content = defined $options{content} ? split /[,;\s]+/, $options{content} : sort keys %GUEST_CONTENT;
        for my $content (grep { $GUEST_CONTENT{$_} } @content) {
            my ($names, $what) = @{ $GUEST_CONTENT{$content} };
            # A container's volumes are in the folder for images.
            my @moved = grep { defined } @moved{ $content, $content eq 'rootdir' ? 'images' : () };
            for my $folder (map { "$path/$_" =~ s{/+}{/}gr } @$names, @moved) {
                # Resolving a path on a share that is down would hang.
                $folders{ $is_share ? $folder : resolve_existing($folder) } = "the $what of the storage $id";
            }
        }
    }
    my $backups = join "\n", map { read_file("/etc/$_") } qw(vzdump.conf pve/jobs.cfg proxmox-backup/datastore.cfg);
    $folders{ resolve_existing($_) } //= 'the backups of a backup job or datastore'
        for $backups =~ m{^\s*(?:dumpdir|tmpdir|path):?[ \t]+(/.*?)[ \t]*$}mg;
    return (\%folders, \%pools);
}

# Resolves the links in the part of a path that exists.
sub resolve_existing {
    my ($path) = @_;
    my ($parent, $name) = $path =~ m{\A(/.+)/([^/]+)/?\z};
    return realpath($path) // (defined $parent ? resolve_existing($parent) . "/$name" : $path);
}

# Recognizes a storage by its content, such as a share that is also mounted elsewhere.
sub has_guest_data {
    my ($path) = @_;
    my $images = $path =~ m{/images\z} ? $path : "$path/images";
    my @images = map { "$images/$_" } grep { /\A[0-9]{3,9}\z/ } list_folder($images);
    return grep { $_ ne '.zfs' && /$GUEST_DATA/ } map { list_folder($_) } $path, "$path/dump", @images;
}

sub list_mounts_below {
    my ($path) = @_;
    my @mounts = map { s/\\([0-7]{3})/chr oct $1/ger } read_file('/proc/self/mounts') =~ /^\S+ (\S+)/mg;
    return grep { $_ ne $path && is_within($_, $path) } @mounts;
}

# Returns why a container must not get a folder, and whether a folder inside it can be free of guests' data.
sub find_guest_data {
    my ($path, $folders, $pools) = @_;
    my %roots = (%$folders, %$pools);
    if (my ($outer) = grep { is_within($path, $_) } sort keys %$folders) {
        return ("$outer is reserved for $folders->{$outer}.", 0);
    }
    return ("$path is part of a guest's disk, a backup or a snapshot.", 0) if grep { /$GUEST_DATA/ } split m{/}, $path;
    if (my ($inner) = grep { is_within($_, $path) } sort keys %roots) {
        my $subject = $inner eq $path ? $path : "$path contains $inner, which";
        return ("$subject is reserved for $roots{$inner}.", 1);
    }
    return ("A guest's disk or a snapshot is mounted below $path.", 1)
        if grep { /$GUEST_DATA/ } map { split m{/} } list_mounts_below($path);
    return ("$path contains files of guests' disks or backups.", 1) if has_guest_data($path);
    return;
}

# Names only folders that root has allowed, and only plain names, because the text is shown to users and models.
sub suggest_folders {
    my ($path, $folders, $pools) = @_;
    my @allowed = read_allow_list();
    my @usable;
    for my $name (sort grep { /\A[A-Za-z0-9][\w .-]{0,39}(?<! )\z/a && !/\A(?:template|import)\z/ } list_folder($path)) {
        my $folder = "$path/$name";
        next if !grep({ is_within($folder, $_) } @allowed) || -l $folder || !-d _;
        my ($reason) = find_guest_data($folder, $folders, $pools);
        push @usable, $folder if !$reason;
        last if @usable == $MAX_SUGGESTIONS;
    }
    return "Mount a folder inside $path instead" . (@usable ? ', such as ' . join(', ', @usable) : ", one without guests' data") . '.';
}

# Proxmox opens each part of the path without following links whenever it mounts the folder. A part that is replaced
# with a link after this check therefore fails the mount, and cannot redirect it.
sub check_folder {
    my ($path) = @_;
    refuse('forbidden', "$path is a system folder. Choose a data folder, such as one in /mnt or /srv.") if $path =~ $SYSTEM_FOLDER;
    refuse('missing', "There is no folder $path.") if !-d $path;
    my $real = realpath($path) // die "Cannot resolve $path: $!\n";
    if ($real ne $path) {
        my $advice = $real =~ /\A[ -~]+\z/ && $real !~ $SYSTEM_FOLDER ? " Use $real instead." : '';
        refuse('link', "$path contains a symbolic link, which Proxmox does not mount.$advice");
    }

    my ($folders, $pools) = list_storage_folders();
    if (my ($reason, $is_only_part) = find_guest_data($path, $folders, $pools)) {
        refuse('forbidden', "$reason " . ($is_only_part ? suggest_folders($path, $folders, $pools) : 'Choose a folder outside it.'));
    }
    refuse('not-listed', "$path is not among the folders that containers may use.")
        if !grep { is_within($path, $_) } read_allow_list();
}

sub map_id {
    my ($map, $type, $id, $from, $to) = @_;
    my ($range) = grep { $_->[0] eq $type && $id >= $_->[$from] && $id < $_->[$from] + $_->[3] } @$map;
    return $range ? $id - $range->[$from] + $range->[$to] : undef;
}

# Asks the kernel, so that ACLs and read-only file systems count. The container does not pass through the parent folders.
sub test_access {
    my ($path, $uid, $gid) = @_;
    return 'none' if !$uid || !$gid;
    my $pid = fork() // die "Cannot fork: $!\n";
    if (!$pid) {
        chdir $path or POSIX::_exit(0);
        $) = "$gid $gid";
        POSIX::setgid($gid) && POSIX::setuid($uid) or POSIX::_exit(0);
        POSIX::access('.', POSIX::R_OK | POSIX::X_OK) or POSIX::_exit(0);
        POSIX::_exit(POSIX::access('.', POSIX::W_OK) ? 2 : 1);
    }
    waitpid $pid, 0;
    return (qw(none read write))[$? >> 8];
}

sub describe_folder {
    my ($path, $map) = @_;
    my ($mode, $uid, $gid) = (stat $path)[2, 4, 5];
    my ($root_uid, $root_gid) = map { map_id($map, $_, 0, 1, 2) } qw(u g);
    my ($inner_uid, $inner_gid) = (map_id($map, 'u', $uid, 2, 1), map_id($map, 'g', $gid, 2, 1));
    # The container's root has every right to a folder whose owner and group are both mapped.
    my $is_mapped = defined $inner_uid && defined $inner_gid;
    return {
        uid => $uid,
        gid => $gid,
        mode => sprintf('%03o', $mode & 0777),
        containerUid => $inner_uid,
        rootUid => $root_uid // 0,
        rootAccess => $is_mapped ? 'write' : test_access($path, $root_uid, $root_gid),
        otherAccess => test_access($path, map { map_id($map, $_, 65534, 1, 2) } qw(u g)),
        submounts => scalar(() = list_mounts_below($path)),
    };
}

sub check_device {
    my ($path) = @_;
    my $real = realpath($path) // '';
    if (!-e $path || -d _) {
        my @devices = grep { /$SAFE_DEVICE/ } glob '/dev/* /dev/{accel,dri,net}/*';
        refuse('missing', "There is no device $path. Available: " . (join(', ', @devices) || 'none') . '.');
    }
    refuse('forbidden', "$path is not a character device.") if !-c $path;
    refuse('forbidden', "$path gives access to the node's memory or disks.") if $real =~ $FORBIDDEN_DEVICE;

    refuse('link', "$path is a link whose target depends on the process that opens it.")
        if -l $path && readlink($path) =~ m{(?:\A|/)(?:proc|fd|std(?:in|out|err))(?:/|\z)};

    # Proxmox follows a device's links at each start, so only root may be able to change them.
    for my $name ($path, $real) {
        for (my $folder = $name; $folder =~ s{(?<=.)/[^/]+\z}{};) {
            refuse('link', "$path is in a folder that is a link, or that other users than root can change.")
                if $name !~ m{\A/dev/} || -l $folder || !is_only_roots($folder);
        }
    }
    refuse('not-listed', "$path is not among the devices that containers may use.")
        if $real !~ $SAFE_DEVICE && !grep { $_ eq $path || $_ eq $real } read_allow_list();
}

sub check_features {
    my ($before, $after) = map { join ',', sort grep { !/$SAFE_FEATURE/ } split /,/, $_ // '', -1 } @_;
    refuse('forbidden', 'Only the features nesting, keyctl and fuse can be changed.') if $before ne $after;
}

my ($key, $value, $vmid, $digest) = read_request();
my ($settings, $map, $current) = read_container($vmid, $digest);
my %result;
if ($key eq 'features') {
    check_features($settings->{features}, $value);
} elsif (!defined $value) {
    refuse('invalid', "$key is not a folder or device of the node.") if ($settings->{$key} // '') !~ m{\A(?:path=)?/};
} elsif (exists $settings->{$key}) {
    refuse('changed', "Container $vmid already has $key.");
} elsif ($key =~ /\Amp/) {
    my ($path) = $value =~ /\A($PATH),mp=$TARGET,replicate=0(?:,ro=1)?\z/
        or refuse('invalid', 'The folder or the mount path is invalid.');
    check_folder($path);
    $result{folder} = describe_folder($path, $map);
} else {
    my ($path) = $value =~ m{\A(/dev$PATH),mode=0666\z} or refuse('invalid', 'The path of the device is invalid.');
    check_device($path);
}

if ($digest) {
    # Proxmox ignores the deletion of a setting that is only pending.
    my @change = defined $value ? ("--$key", $value) : ($current =~ /^$key:/m ? '--delete' : '--revert', $key);
    # With the digest, Proxmox changes only the configuration that was checked above.
    open(my $output, '-|', '/usr/sbin/pct', 'set', $vmid, '--digest', $digest, @change) or die "Cannot run pct: $!\n";
    print STDERR <$output>;
    close $output or exit 1;
}
answer(result => \%result);
